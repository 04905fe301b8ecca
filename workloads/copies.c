#include "workloads/copies.h"

#include <math.h>
#include <stdlib.h>
#include <sys/param.h>

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_fit.h>
#include <gsl/gsl_randist.h>
#include <gsl/gsl_statistics_double.h>

#define DUTY_PAUSES_MIN 3
/* Pauses are a duty if chance would concentrate them so on one rank in fewer logs than this. */
#define DUTY_CHANCE 0.002
#define LONG_PAUSE 2.0
#define SHORT_PAUSE 1.25
/* The search for a duty goes from this factor down to LONG_PAUSE in such strides. */
constexpr double LONGEST_PAUSE = 1000;
constexpr double PAUSE_STRIDE = 0.75;
/* A duty beyond LONG_PAUSE must also stand out among the pauses that are this much shorter. */
constexpr double DUTY_MARGIN = 0.9;
/* A rank that pauses in more of its steps is a slow rank. */
constexpr double DUTY_SHARE_MAX = 0.35;
/* Deviations grow with the level if their slope has so many standard errors. */
constexpr double GROWTH_ERRORS = 3;
constexpr double SPREAD_MIN = 0.01;

struct rank_habit {
    double ratio;    /* the median of its time over the step's level, at least 1 */
    unsigned pauses; /* consecutive slow steps count once */
    unsigned paused_steps;
    bool is_pausing;
};

/* The lower quartile decides for a rank that stalls in half of its steps. */
static void find_ratios(const struct pcs_copies *log, struct rank_habit *habits, double *scratch)
{
    const size_t ranks = (size_t)log->ranks;

    for (size_t r = 0; r < ranks; r++) {
        for (size_t t = 0; t < log->steps; t++) {
            const double level_s = log->at[t].level_s;
            scratch[t] = level_s > 0 ? log->times_s[t * ranks + r] / level_s : 1;
        }
        const double median = gsl_stats_median(scratch, 1, log->steps);
        const double quartile = gsl_stats_select(scratch, 1, log->steps, log->steps / 4);
        habits[r].ratio = fmax(fmin(median, SHORT_PAUSE * quartile), 1);
    }
}

/* Pauses that make a step `factor` times as long. Beyond LONG_PAUSE, that is a usual step, so a
 * duty is also found where it adds to a pause of all ranks. */
struct pause_length {
    double factor, usual_s;
};

static bool is_slow(const struct pause_length *length, double level_s, double ratio, double time_s)
{
    return time_s > MIN(length->factor, LONG_PAUSE) * ratio * level_s;
}

static bool is_pause(const struct pause_length *length, double level_s, double ratio, double time_s)
{
    return is_slow(length, level_s, ratio, time_s) &&
           (length->factor <= LONG_PAUSE ||
            time_s - ratio * level_s > (length->factor - 1) * length->usual_s);
}

/* Count each rank's pauses. @return the count of all ranks */
static unsigned count_pauses(const struct pcs_copies *log, struct rank_habit *habits,
                             const struct pause_length *length)
{
    const size_t ranks = (size_t)log->ranks;
    unsigned total = 0;

    for (size_t r = 0; r < ranks; r++)
        habits[r] = (struct rank_habit){.ratio = habits[r].ratio};
    for (size_t t = 0; t < log->steps; t++) {
        for (size_t r = 0; r < ranks; r++) {
            struct rank_habit *habit = &habits[r];
            const double level_s = log->at[t].level_s, time_s = log->times_s[t * ranks + r];
            if (!is_slow(length, level_s, habit->ratio, time_s)) {
                habit->is_pausing = false;
            } else if (is_pause(length, level_s, habit->ratio, time_s)) {
                habit->pauses += !habit->is_pausing;
                total += !habit->is_pausing;
                habit->paused_steps++;
                habit->is_pausing = true;
            }
        }
    }
    return total;
}

static bool is_duty(const struct pcs_copies *log, const struct rank_habit *habit, int rank,
                    unsigned total, double factor)
{
    const unsigned pauses = habit->pauses;

    if (log->ranks < 2 || 2 * pauses <= total || habit->paused_steps > DUTY_SHARE_MAX * log->steps)
        return false;
    if (rank == log->duty_rank && factor >= LONG_PAUSE) /* These are the shorter of its pauses. */
        return true;
    if (pauses < DUTY_PAUSES_MIN)
        return false;
    /* With a larger factor, the few longest stalls would too often be those of one rank. */
    return (pauses == total && factor > SHORT_PAUSE && factor <= LONG_PAUSE) ||
           log->ranks * gsl_cdf_binomial_Q(pauses - 1, 1.0 / log->ranks, total) < DUTY_CHANCE;
}

/* @return the rank whose duty such pauses are, or -1 */
static int find_duty(const struct pcs_copies *log, struct rank_habit *habits,
                     const struct pause_length *length)
{
    const unsigned total = count_pauses(log, habits, length);

    for (int r = 0; r < log->ranks; r++)
        if (is_duty(log, &habits[r], r, total, length->factor))
            return r;
    return -1;
}

static void remove_duty(struct pcs_copies *log, struct rank_habit *habits,
                        const struct pause_length *length)
{
    const struct pause_length shorter = {DUTY_MARGIN * length->factor, length->usual_s};
    const int rank = find_duty(log, habits, length);

    if (rank < 0 || (length->factor > LONG_PAUSE && find_duty(log, habits, &shorter) != rank))
        return;
    log->duty_rank = rank;
    for (size_t t = 0; t < log->steps; t++) {
        double *time_s = &log->times_s[t * (size_t)log->ranks + (size_t)rank];
        if (is_pause(length, log->at[t].level_s, habits[rank].ratio, *time_s))
            *time_s = habits[rank].ratio * log->at[t].level_s;
    }
}

/* Long pauses come first, so that the shorter stalls of all ranks do not hide a duty. */
static void remove_duties(struct pcs_copies *log, struct rank_habit *habits, double usual_s)
{
    const double longest_s = gsl_stats_max(log->times_s, 1, (size_t)log->ranks * log->steps);
    struct pause_length length = {usual_s > 0 ? fmin(longest_s / usual_s, LONGEST_PAUSE) : 0,
                                  usual_s};

    while ((length.factor *= PAUSE_STRIDE) * DUTY_MARGIN > LONG_PAUSE)
        remove_duty(log, habits, &length);
    remove_duty(log, habits, &(struct pause_length){LONG_PAUSE, usual_s});
    remove_duty(log, habits, &(struct pause_length){SHORT_PAUSE, usual_s});
}

static void find_limits(struct pcs_copies *log)
{
    const size_t ranks = (size_t)log->ranks;
    double longest_s[PCS_STEP_GROUPS] = {};

    for (size_t t = 0; t < log->steps; t++)
        longest_s[log->groups[t]] =
            fmax(longest_s[log->groups[t]], gsl_stats_max(&log->times_s[t * ranks], 1, ranks));
    for (size_t t = 0; t < log->steps; t++) {
        struct pcs_copied_step *at = &log->at[t];
        double low_s, high_s;
        gsl_stats_minmax(&low_s, &high_s, &log->times_s[t * ranks], 1, ranks);
        at->longest_s = longest_s[log->groups[t]];
        at->level_s = fmin(at->level_s, at->longest_s);
        at->above_s = high_s - at->level_s;
        at->below_s = at->level_s - low_s;
    }
}

/* A stall takes the same time at any level, whereas noise and a slow rank's lag grow with it. A
 * regression of the deviations on the level tells how far they do, from 0 to 1 for in proportion.
 */
static double find_growth(const double *levels_s, const double *deviations_s, size_t n)
{
    double intercept_s, slope, unused, variance;

    if (n < 3 || !(gsl_stats_max(levels_s, 1, n) > gsl_stats_min(levels_s, 1, n)))
        return 0;
    gsl_fit_linear(levels_s, 1, deviations_s, 1, n, &intercept_s, &slope, &unused, &unused,
                   &variance, &unused);
    return slope > GROWTH_ERRORS * sqrt(variance)
               ? fmin(slope * gsl_stats_mean(levels_s, 1, n) / gsl_stats_mean(deviations_s, 1, n),
                      1)
               : 0;
}

static void find_spreads(struct pcs_copies *log, uint8_t group, double *scratch)
{
    const size_t ranks = (size_t)log->ranks;
    double *levels_s = scratch, *deviations_s = scratch + log->steps;
    size_t n = 0;

    for (size_t t = 0; t < log->steps; t++) {
        if (log->groups[t] != group)
            continue;
        levels_s[n] = log->at[t].level_s;
        deviations_s[n] = gsl_stats_absdev(&log->times_s[t * ranks], 1, ranks);
        n++;
    }
    const double growth = find_growth(levels_s, deviations_s, n);
    const double mean_s = gsl_stats_mean(levels_s, 1, n);
    for (size_t t = 0; t < log->steps; t++)
        if (log->groups[t] == group)
            log->at[t].spread =
                growth > 0 ? fmax(1 + growth * (log->at[t].level_s / mean_s - 1), SPREAD_MIN) : 1;
}

int pcs_copies_init(struct pcs_copies *copies, double *times_s, int ranks, uint32_t steps)
{
    double *scratch = calloc(2 * (size_t)steps, sizeof *scratch);
    struct rank_habit *habits = calloc((size_t)ranks, sizeof *habits);

    *copies = (struct pcs_copies){.ranks = ranks, .steps = steps, .duty_rank = -1};
    copies->times_s = times_s;
    copies->at = calloc(steps, sizeof *copies->at);
    copies->groups = calloc(steps, sizeof *copies->groups);
    const bool has_memory =
        scratch && habits && times_s && copies->at && copies->groups &&
        pcs_levels_find(times_s, (size_t)ranks, steps, scratch, copies->groups) == 0;
    if (has_memory) {
        for (size_t t = 0; t < steps; t++)
            copies->at[t].level_s = scratch[t];
        const double usual_s = gsl_stats_median(scratch, 1, steps);
        find_ratios(copies, habits, scratch);
        remove_duties(copies, habits, usual_s);
        find_limits(copies);
        for (uint8_t group = 0; group < PCS_STEP_GROUPS; group++)
            find_spreads(copies, group, scratch);
    }
    free(scratch);
    free(habits);
    return has_memory ? 0 : -1;
}

void pcs_copies_fini(struct pcs_copies *copies)
{
    free(copies->times_s);
    free(copies->at);
    free(copies->groups);
    *copies = (struct pcs_copies){.duty_rank = -1};
}

uint32_t pcs_shifts_steps(uint32_t pass_steps)
{
    return pass_steps < PCS_COPIES_STEPS ? PCS_COPIES_STEPS / pass_steps * pass_steps : pass_steps;
}

/* Shifts are drawn without replacement, because two copies with one shift would act as one. */
static void draw_shifts(uint32_t *ahead, uint32_t n, gsl_rng *rng)
{
    for (uint32_t i = 0; i < n; i++)
        ahead[i] = i;
    if (n > 1)
        gsl_ran_shuffle(rng, &ahead[1], n - 1, sizeof *ahead);
}

int pcs_shifts_init(struct pcs_shifts *shifts, const uint8_t *groups, uint32_t pass_steps,
                    gsl_rng *rng)
{
    const uint32_t n = pass_steps, steps = pcs_shifts_steps(n);
    struct pcs_group_place next[PCS_STEP_GROUPS] = {};

    *shifts = (struct pcs_shifts){.pass_steps = n,
                                  .steps = steps,
                                  .ahead = calloc(steps, sizeof *shifts->ahead),
                                  .members = calloc(n, sizeof *shifts->members),
                                  .places = calloc(n, sizeof *shifts->places)};
    if (!shifts->ahead || !shifts->members || !shifts->places)
        return -1;
    for (uint32_t t = 0; t < n; t++)
        next[groups[t]].size++;
    for (int group = 1; group < PCS_STEP_GROUPS; group++)
        next[group].first = next[group - 1].first + next[group - 1].size;
    for (uint32_t t = 0; t < n; t++) {
        struct pcs_group_place *place = &next[groups[t]];
        shifts->places[t] = *place;
        shifts->members[place->first + place->index++] = t;
    }
    for (uint32_t pass = 0; pass < steps; pass += n)
        for (int group = 0; group < PCS_STEP_GROUPS; group++)
            draw_shifts(&shifts->ahead[pass + next[group].first], next[group].size, rng);
    return 0;
}

void pcs_shifts_fini(struct pcs_shifts *shifts)
{
    free(shifts->ahead);
    free(shifts->members);
    free(shifts->places);
    *shifts = (struct pcs_shifts){};
}
