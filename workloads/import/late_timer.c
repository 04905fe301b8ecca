/*
 * Tests whether the only timer of a log misses a slow phase, such as data loading, but includes the
 * wait for the rank that is slow in it.
 *
 * The ranks that wait then agree closely in each step, while their time varies from step to step
 * with the straggler's delay. The straggler's own time is shorter and does not follow theirs. A
 * rank that really is faster leaves the others as independent as they were, and follows whatever
 * variation they have in common.
 */
#include <math.h>
#include <stdlib.h>

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_statistics_double.h>

#include "sim/base/text/allocate.h"
#include "workloads/import/internal.h"

#define STEPS_MIN 8
#define SHORT_STEPS_MIN 2
/* A time is short if it is this share, and so many of their deviations, below the slowest ranks. */
#define SHORT_SHARE 0.03
#define SHORT_DEVIATIONS 4
/* The steps must vary so many times more than the slowest ranks disagree: in all, or in the part
 * that the fastest rank does not share. */
#define VARIATION_MIN 2.5
#define OWN_VARIATION_MIN 6
/* Steps that vary by less than this share show nothing. */
#define VARIATION_OF_STEP 0.003
/* Ranks within this share of a step agree as closely as those of whole steps. */
#define EQUAL_OF_STEP 0.01
/* The chance that any rank is named although all are equally likely to be short. */
#define SIGNIFICANCE 0.002
#define NAMES_SHOWN 3
/* A large log is sampled in runs of consecutive steps. The extremes of a step are those of all
 * ranks, and its other figures those of a sample. */
#define SAMPLE_RANKS 128
#define SAMPLE_CELLS (1 << 16)
#define SAMPLE_STEPS_MIN 128
#define SAMPLE_STEPS_MAX 2048

/* One step, of which some number of the slowest ranks form a group. */
struct step {
    uint32_t number;
    double lowest, level, highest; /* `level` is the shortest time in the group */
    double disagreement;           /* the mean square of the group's times above the level */
    double low_disagreement;       /* the same for as many of the fastest ranks */
    bool is_ignored;
};

struct sample {
    const struct pcs_delay_table *table;
    struct step *steps;
    size_t n, ranks;
    double *work;
    /* How often the times of each rank were short, and by how much in all. */
    struct shortfall {
        double steps, seconds;
    } *shortfalls;
    size_t short_steps; /* in which any rank was short */
};

/* Means, variances and the covariance of the lowest time and the level. */
struct moments {
    double n, lowest, level, lowest_variance, level_variance, covariance;
    double disagreement, low_disagreement;
};

static void find_extremes(const struct sample *s)
{
    for (int rank = 0; rank < s->table->ranks; rank++) {
        for (struct step *step = s->steps; step < s->steps + s->n; step++) {
            const double seconds = pcs_trace_at(s->table, rank, step->number);
            step->lowest = rank == 0 || seconds < step->lowest ? seconds : step->lowest;
            step->highest = seconds > step->highest ? seconds : step->highest;
        }
    }
}

static void measure_step(const struct sample *s, struct step *step, size_t group)
{
    const size_t ranks = s->ranks, all = (size_t)s->table->ranks;

    /* The offset keeps the sample from having the same GPU of every node. */
    for (size_t i = 0; i < ranks; i++)
        s->work[i] =
            pcs_trace_at(s->table, (int)(i * all / ranks + i % (all / ranks)), step->number);
    const double level = gsl_stats_select(s->work, 1, ranks, ranks - group);
    const double low_level =
        2 * group <= ranks ? gsl_stats_select(s->work, 1, ranks - group, group - 1) : level;
    *step = (struct step){step->number, step->lowest, level, step->highest, 0, 0, false};
    for (size_t i = 0; i < ranks; i++) {
        const double seconds = s->work[i], above = seconds > level ? seconds - level : 0,
                     below = seconds < low_level ? low_level - seconds : 0;
        step->disagreement += above * above;
        step->low_disagreement += below * below;
    }
    step->disagreement /= (double)group - 1;
    step->low_disagreement /= (double)group - 1;
}

/* Ignore the steps that are long on all ranks, such as warm-up. A pause of a few ranks is ignored
 * with its neighbours, in which the other ranks may have had the same pause or waited for it.
 * @return the number of such pauses */
static size_t ignore_pauses(struct sample *s)
{
    size_t pauses = 0;

    for (size_t i = 0; i < s->n; i++)
        s->work[i] = s->steps[i].level;
    const double level = gsl_stats_median(s->work, 1, s->n);
    for (size_t i = 0; i < s->n; i++)
        s->work[i] = s->steps[i].highest - s->steps[i].level;
    const double limit = fmax(8 * gsl_stats_median(s->work, 1, s->n), SHORT_SHARE * level);
    for (size_t i = 0; i < s->n; i++) {
        struct step *step = &s->steps[i];
        step->is_ignored |= step->lowest > 1.5 * level;
        if (step->highest - step->level <= limit)
            continue;
        pauses++;
        for (size_t near = i > 0 ? i - 1 : 0; near <= i + 1 && near < s->n; near++)
            s->steps[near].is_ignored = true;
    }
    return pauses;
}

static struct moments find_moments(const struct sample *s)
{
    struct moments m = {};

    for (const struct step *step = s->steps; step < s->steps + s->n; step++) {
        if (step->is_ignored)
            continue;
        const double lowest = step->lowest - m.lowest, level = step->level - m.level;
        m.n++;
        m.lowest += lowest / m.n;
        m.level += level / m.n;
        m.lowest_variance += (lowest * (step->lowest - m.lowest) - m.lowest_variance) / m.n;
        m.level_variance += (level * (step->level - m.level) - m.level_variance) / m.n;
        m.covariance += (level * (step->lowest - m.lowest) - m.covariance) / m.n;
        m.disagreement += (step->disagreement - m.disagreement) / m.n;
        m.low_disagreement += (step->low_disagreement - m.low_disagreement) / m.n;
    }
    return m;
}

/* @return whether the level varies as waiting for the fastest rank explains, and no shared work */
static bool varies_with_delay(const struct moments *m)
{
    const double slope = m->covariance / m->level_variance, ratio = m->lowest / m->level;
    const double gap_variance = m->level_variance + m->lowest_variance - 2 * m->covariance;

    if (m->level_variance <= VARIATION_MIN * VARIATION_MIN * m->disagreement ||
        sqrt(m->level_variance) < VARIATION_OF_STEP * m->level)
        return false;
    /* A constant delay takes a constant from the straggler's time, and a faster GPU a share. */
    if (slope > (1 + ratio) / 2 && sqrt(m->disagreement) < EQUAL_OF_STEP * m->level &&
        gap_variance < 0.25 * m->level_variance)
        return true;
    const bool rises_with_gap = m->level_variance - m->covariance > 0.6 * gap_variance;
    return rises_with_gap &&
           (slope < 0.5 * ratio ||
            m->level_variance - m->covariance * m->covariance / m->lowest_variance >
                OWN_VARIATION_MIN * OWN_VARIATION_MIN * m->disagreement);
}

static bool is_short(const struct step *step, const struct moments *m, double seconds)
{
    const double gap = step->level - seconds;

    return !step->is_ignored && gap > SHORT_SHARE * m->level &&
           gap * gap > SHORT_DEVIATIONS * SHORT_DEVIATIONS * m->disagreement;
}

/* A group that is no majority could also be a slow node. It counts only if its ranks agree far more
 * closely than the fastest ranks do. */
static bool group_waits(struct sample *s, size_t group)
{
    size_t short_steps = 0;

    for (size_t i = 0; i < s->n; i++)
        measure_step(s, &s->steps[i], group);
    const size_t pauses = ignore_pauses(s);
    const struct moments m = find_moments(s);
    for (size_t i = 0; i < s->n; i++)
        short_steps += is_short(&s->steps[i], &m, s->steps[i].lowest);
    if (m.n < STEPS_MIN || short_steps < SHORT_STEPS_MIN || short_steps <= 2 * pauses ||
        (2 * group <= s->ranks && 16 * m.disagreement >= m.low_disagreement) ||
        !varies_with_delay(&m))
        return false;
    s->short_steps = short_steps;
    for (const struct step *step = s->steps; step < s->steps + s->n; step++) {
        for (int rank = 0; rank < s->table->ranks; rank++) {
            const double seconds = pcs_trace_at(s->table, rank, step->number);
            if (is_short(step, &m, seconds)) {
                s->shortfalls[rank].steps++;
                s->shortfalls[rank].seconds += step->level - seconds;
            }
        }
    }
    return true;
}

/* Name the ranks that are short in more steps than chance explains. */
static void name_suspects(struct pcs_import *import, const struct sample *s, const int *ranks)
{
    const int n = s->table->ranks;
    const char *names[NAMES_SHOWN + 1];
    struct pcs_string *text = &import->result->suspect;
    double share = 0, most_s = 0;
    int found = 0;

    for (int i = 0; i < n; i++) {
        share += s->shortfalls[i].steps / (double)s->short_steps / n;
        most_s = fmax(most_s, s->shortfalls[i].seconds);
    }
    for (int i = 0; i < n; i++) {
        const size_t steps = (size_t)s->shortfalls[i].steps;
        const bool exceeds_chance =
            steps == s->short_steps
                ? steps >= 2 * SHORT_STEPS_MIN
                : steps > 0 &&
                      n * gsl_cdf_binomial_Q((unsigned)steps - 1, share, (unsigned)s->short_steps) <
                          SIGNIFICANCE;
        if (exceeds_chance && s->shortfalls[i].seconds >= 0.2 * most_s && found++ <= NAMES_SHOWN)
            names[found - 1] = pcs_dictionary_key(&import->ranks, ranks[i]);
    }
    const int shown = found > NAMES_SHOWN + 1 ? NAMES_SHOWN : found;
    pcs_string_set(text, "The suspect%s",
                   found > 1 ? "s are ranks"
                   : found   ? " is rank"
                             : " is a changing rank");
    for (int i = 0; i < shown; i++)
        pcs_string_add(text, "%s%s", i == 0 ? " " : i + 1 == found ? " and " : ", ", names[i]);
    if (shown < found)
        pcs_string_add(text, " and %d more", found - shown);
    pcs_string_add(text, ", whose times are far shorter: the timer probably misses a slow phase, "
                         "such as data loading.");
}

bool pcs_import_has_late_timer(struct pcs_import *import, const int *numbers)
{
    const struct pcs_delay_table *table = import->result->table;
    const size_t ranks = (size_t)table->ranks;

    if (ranks < 3 || table->steps < STEPS_MIN)
        return false;
    /* The first step is left out if possible, because ranks start at different times. */
    const size_t first = table->steps > STEPS_MIN, steps = table->steps - first;
    const size_t most =
        (size_t)fmin(fmax(SAMPLE_CELLS / (double)ranks, SAMPLE_STEPS_MIN), SAMPLE_STEPS_MAX);
    struct sample s = {.table = table,
                       .n = steps < most ? steps : most,
                       .ranks = ranks < SAMPLE_RANKS ? ranks : SAMPLE_RANKS};
    s.steps = PCS_NEW(struct step, s.n);
    s.work = PCS_NEW(double, s.ranks + s.n);
    s.shortfalls = PCS_NEW(struct shortfall, ranks);
    for (size_t i = 0; i < s.n; i++)
        s.steps[i].number = (uint32_t)(first + pcs_import_sampled_step(i, s.n, steps));
    find_extremes(&s);
    if (group_waits(&s, s.ranks / 2 + 1) ||
        (ranks >= 4 && group_waits(&s, ranks < 12 ? 2 : s.ranks / 4)))
        name_suspects(import, &s, numbers);
    free(s.steps);
    free(s.work);
    free(s.shortfalls);
    return s.short_steps > 0;
}
