#include "workloads/levels.h"

#include <math.h>
#include <stdcountof.h>
#include <string.h>
#include <sys/param.h>

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_statistics_double.h>

#include "sim/base/text/allocate.h"
#include "workloads/spells.h"

/* Ranks have something in common if chance would make them so alike in fewer logs than this. */
constexpr double CHANCE = 0.001;
/* One in so many ranks may miss a pause of all. */
constexpr size_t RANKS_PER_OUTLIER = 8;
/* Noise reaches so many lower quartiles of the halves' difference, or about 4 of its sd. */
constexpr double NOISE_QUARTILES = 12;
/* A pause lies so many median deviations above the usual level, or about 4 of its sd. */
constexpr double PAUSE_DEVIATIONS = 6;
/* A pause adds at least this share to the usual level. */
constexpr double PAUSE_SHARE_MIN = 0.02;
constexpr int OCTAVES = PCS_STEP_GROUPS - 1;
constexpr uint8_t BUSY_GROUP = OCTAVES;
/* No more of an estimate is noise than so many of its sd. */
constexpr double ERRORS_MAX = 3;
/* The trend of a level is taken over so many steps before and after. */
constexpr size_t TREND_STEPS = 12;

struct search {
    const double *times_s;
    size_t ranks, steps;
    size_t bounds[3];    /* half h has the ranks from bounds[h] to below bounds[h + 1] */
    double *fast_s;      /* [rank]: the lowest decile of its times */
    double fastest_s;    /* of these */
    double *halves_s[2]; /* [step]: the estimates of the level */
    double noise_s;      /* a larger difference between two times is a stall */
    double low_s;        /* the median of the first estimates */
    double *usual_s;     /* [step]: the median level around it */
    double pause_s;      /* a level that exceeds the usual one by more is not ordinary */
    double *scratch;     /* [ranks + 4 * steps] */
};

static void find_fast_times(struct search *s)
{
    for (size_t r = 0; r < s->ranks; r++) {
        for (size_t t = 0; t < s->steps; t++)
            s->scratch[t] = s->times_s[t * s->ranks + r];
        s->fast_s[r] = gsl_stats_select(s->scratch, 1, s->steps, s->steps / 10);
    }
    s->fastest_s = gsl_stats_min(s->fast_s, 1, s->ranks);
}

/* @return a time without what its rank always takes longer than the fastest one */
static double evened_s(const struct search *s, size_t step, size_t rank)
{
    const double time_s = s->times_s[step * s->ranks + rank], fast_s = s->fast_s[rank];

    return time_s < fast_s ? time_s * s->fastest_s / fast_s : time_s - fast_s + s->fastest_s;
}

/* Neighbours differ most where a node ends. */
static void divide_ranks(struct search *s)
{
    const size_t first = howmany(s->ranks, 3), n = s->ranks - 2 * first + 1;
    double *differences_s = memset(s->scratch, 0, n * sizeof *s->scratch);

    for (size_t t = 0; t < s->steps; t++)
        for (size_t i = 0; i < n; i++)
            differences_s[i] += fabs(evened_s(s, t, first + i) - evened_s(s, t, first + i - 1));
    s->bounds[1] = first + gsl_stats_max_index(differences_s, 1, n);
    s->bounds[2] = s->ranks;
}

static double low_time_s(const struct search *s, size_t step, int half)
{
    const size_t first = s->bounds[half], n = s->bounds[half + 1] - first;

    for (size_t i = 0; i < n; i++)
        s->scratch[i] = evened_s(s, step, first + i);
    return gsl_stats_select(s->scratch, 1, n, n / RANKS_PER_OUTLIER);
}

/* Noise can grow with the level. */
static double noise_at(const struct search *s, double level_s)
{
    return s->low_s > 0 ? s->noise_s * fmax(level_s / s->low_s, 1) : s->noise_s;
}

/* @return the mean of the times that differ from @p low_s, which is one of them, only by noise */
static double unstalled_s(const struct search *s, size_t step, int half, double low_s)
{
    const double noise_s = noise_at(s, low_s);
    double sum_s = 0, n = 0;

    for (size_t r = s->bounds[half]; r < s->bounds[half + 1]; r++) {
        const double difference_s = evened_s(s, step, r) - low_s;
        if (fabs(difference_s) <= noise_s) {
            sum_s += difference_s;
            n++;
        }
    }
    return low_s + sum_s / n;
}

static void estimate_halves(struct search *s)
{
    for (size_t t = 0; t < s->steps; t++)
        for (int half = 0; half < 2; half++)
            s->halves_s[half][t] = low_time_s(s, t, half);
    for (size_t t = 0; t < s->steps; t++)
        s->scratch[t] = fabs(s->halves_s[0][t] - s->halves_s[1][t]);
    s->noise_s = NOISE_QUARTILES * gsl_stats_select(s->scratch, 1, s->steps, s->steps / 4);
    memcpy(s->scratch, s->halves_s[0], s->steps * sizeof *s->scratch);
    s->low_s = gsl_stats_median(s->scratch, 1, s->steps);
    for (size_t t = 0; t < s->steps; t++)
        for (int half = 0; half < 2; half++)
            s->halves_s[half][t] = unstalled_s(s, t, half, s->halves_s[half][t]);
}

static double lower_half_s(const struct search *s, size_t step)
{
    return fmin(s->halves_s[0][step], s->halves_s[1][step]);
}

static bool halves_agree(const struct search *s, size_t step)
{
    return fabs(s->halves_s[0][step] - s->halves_s[1][step]) <= noise_at(s, lower_half_s(s, step));
}

static double low_median(double *values, size_t n)
{
    return gsl_stats_select(values, 1, n, (n - 1) / 2);
}

/* @return how far a pause lies above the usual levels */
static double find_pause_s(const struct search *s)
{
    for (size_t t = 0; t < s->steps; t++)
        s->scratch[t] = fabs(lower_half_s(s, t) - s->usual_s[t]);
    return PAUSE_DEVIATIONS * low_median(s->scratch, s->steps);
}

/* The usual level follows a drift, but not a long pause. */
static void find_usual_levels(struct search *s)
{
    double *lower_s = s->scratch + s->steps, window_s[2 * TREND_STEPS + 1];

    for (size_t t = 0; t < s->steps; t++)
        s->scratch[t] = lower_s[t] = lower_half_s(s, t);
    const double median_s = low_median(s->scratch, s->steps);
    for (size_t t = 0; t < s->steps; t++)
        s->usual_s[t] = median_s;
    const double highest_s = median_s + find_pause_s(s);
    for (size_t t = 0; t < s->steps; t++) {
        const size_t n = MIN(countof(window_s), s->steps);
        const size_t first = MIN(t - MIN(t, TREND_STEPS), s->steps - n);
        memcpy(window_s, &lower_s[first], n * sizeof *window_s);
        s->usual_s[t] = fmin(low_median(window_s, n), highest_s);
    }
    /* The octaves need a scale even if the usual time is 0, as in a trace of delays. */
    s->pause_s = fmax(fmax(find_pause_s(s), PAUSE_SHARE_MIN * median_s),
                      ldexp(gsl_stats_max(lower_s, 1, s->steps), 2 - OCTAVES));
}

/* @return 0 up to a ratio of 1, and 1 more with each doubling */
static uint8_t octave_of(double time_s, double unit_s)
{
    return time_s > unit_s ? (uint8_t)fmin(1 + logb(time_s / unit_s), OCTAVES - 1) : 0;
}

static uint8_t octave_of_half(const struct search *s, size_t step, int half)
{
    return octave_of(s->halves_s[half][step] - s->usual_s[step], s->pause_s);
}

static uint8_t octave_of_step(const struct search *s, size_t step)
{
    return octave_of(lower_half_s(s, step) - s->usual_s[step], s->pause_s);
}

/* The ordinary steps in which a single half is so slow tell how often both would be by chance.
 * This is the cross product of a contingency table.
 * @param counts    the steps by the octaves of both halves
 * @param is_pause  of the lower octaves */
static bool is_shared(const unsigned counts[][OCTAVES], const bool *is_pause, int octave)
{
    double neither = 0, inside[2] = {}, above[2] = {};
    unsigned both = 0;

    for (int a = 0; a < OCTAVES; a++) {
        for (int b = 0; b < OCTAVES; b++) {
            if (MIN(a, b) == octave)
                both += counts[a][b];
            else if (MIN(a, b) > octave || is_pause[MIN(a, b)])
                continue;
            else if (MAX(a, b) < octave)
                neither += counts[a][b];
            else
                (MAX(a, b) == octave ? inside : above)[a < b] += counts[a][b];
        }
    }
    if (both == 0 || !(neither > 0))
        return false;
    const double expected =
        (inside[0] * inside[1] + inside[0] * above[1] + above[0] * inside[1]) / neither;
    return !(expected > 0) || gsl_cdf_poisson_Q(both - 1, expected) < CHANCE;
}

static double longest_s(const struct search *s, size_t step)
{
    double most_s = 0;

    for (size_t r = 0; r < s->ranks; r++)
        most_s = MAX(most_s, s->times_s[step * s->ranks + r]);
    return most_s;
}

/* A step in which all ranks are slow is a pause if chance does not explain so many of them. It is
 * also one if a time in it is longer than stalls ever are in other steps. */
static void find_groups(const struct search *s, uint8_t *groups)
{
    unsigned counts[OCTAVES][OCTAVES] = {};
    bool is_pause[OCTAVES] = {};
    double stall_s = 0;

    for (size_t t = 0; t < s->steps; t++) {
        counts[octave_of_half(s, t, 0)][octave_of_half(s, t, 1)]++;
        if (octave_of_step(s, t) == 0)
            stall_s = fmax(stall_s, longest_s(s, t));
    }
    for (int octave = 1; octave < OCTAVES; octave++)
        is_pause[octave] = is_shared(counts, is_pause, octave);
    const double unit_s = gsl_stats_min(s->usual_s, 1, s->steps) + s->pause_s;
    for (size_t t = 0; t < s->steps; t++) {
        const uint8_t octave = octave_of_step(s, t);
        const bool pauses =
            is_pause[octave] || (octave > 0 && longest_s(s, t) > stall_s + s->pause_s);
        groups[t] = pauses ? octave_of(lower_half_s(s, t), unit_s) : 0;
    }
}

static bool are_ordinary_halves_correlated(const struct search *s)
{
    double *first_s = s->scratch, *second_s = s->scratch + s->steps;
    size_t n = 0;

    for (size_t t = 0; t < s->steps; t++) {
        first_s[n] = s->halves_s[0][t];
        second_s[n] = s->halves_s[1][t];
        n += octave_of_half(s, t, 0) == 0 && octave_of_half(s, t, 1) == 0;
    }
    if (n < 3)
        return false;
    const double rho = gsl_stats_correlation(first_s, 1, second_s, 1, n), freedom = (double)n - 2;
    return rho > 0 &&
           (rho >= 1 || gsl_cdf_tdist_Q(rho * sqrt(freedom / (1 - rho * rho)), freedom) < CHANCE);
}

/* If all ranks stalled by chance, the step's level is hidden. */
static bool shows_level(const struct search *s, size_t step, uint8_t group)
{
    return group > 0 || octave_of_step(s, step) == 0;
}

/* Split @p values_s into their trend, and the rest, which stays. */
static void take_trend(double *values_s, size_t n, double *trend_s)
{
    for (size_t i = 0; i < n; i++) {
        const size_t first = i - MIN(i, TREND_STEPS), end = MIN(i + TREND_STEPS + 1, n);
        double sum_s = 0;
        for (size_t k = first; k < end; k++)
            sum_s += values_s[k] - values_s[i];
        trend_s[i] = values_s[i] + sum_s / (double)(end - first);
    }
    for (size_t i = 0; i < n; i++)
        values_s[i] -= trend_s[i];
}

/* An estimate also holds the mean noise of the ranks. Draw the estimates towards their mean so far
 * that the ranks keep a mean noise of that size. */
static void shrink(double *estimates_s, const double *errors_s, size_t n)
{
    const double mean_s = gsl_stats_mean(estimates_s, 1, n);
    const double all = gsl_stats_tss_m(estimates_s, 1, n, mean_s);
    const double noise = gsl_stats_tss(errors_s, 1, n);
    const double share = all > noise ? sqrt(noise / all) : 1;
    const double most_s = ERRORS_MAX * sqrt(noise / (double)n);

    for (size_t i = 0; i < n; i++)
        estimates_s[i] -= fmax(fmin(share * (estimates_s[i] - mean_s), most_s), -most_s);
}

/* The trend is shrunk apart from the rest, because what remained of it would make a copy slow for
 * many steps on end. */
static void find_levels(const struct search *s, const uint8_t *groups, uint8_t group, bool varies,
                        double *levels_s)
{
    double *estimates_s = s->scratch, *errors_s = estimates_s + s->steps;
    double *trend_s = errors_s + s->steps, *trend_errors_s = trend_s + s->steps;
    size_t n = 0;

    for (size_t t = 0; t < s->steps; t++) {
        if (groups[t] != group || !shows_level(s, t, group))
            continue;
        errors_s[n] = halves_agree(s, t) ? (s->halves_s[0][t] - s->halves_s[1][t]) / 2 : 0;
        estimates_s[n] = lower_half_s(s, t) + fabs(errors_s[n]);
        n++;
    }
    if (n == 0)
        return;
    const double mean_s = gsl_stats_mean(estimates_s, 1, n);
    take_trend(estimates_s, n, trend_s);
    take_trend(errors_s, n, trend_errors_s);
    shrink(estimates_s, errors_s, n);
    shrink(trend_s, trend_errors_s, n);
    for (size_t t = 0, i = 0; t < s->steps; t++) {
        if (groups[t] != group)
            continue;
        const double level_s =
            trend_s[MIN(i, n - 1)] + (shows_level(s, t, group) ? estimates_s[i] : 0);
        levels_s[t] = varies ? fmax(level_s, 0) : mean_s;
        i += shows_level(s, t, group);
    }
}

static bool is_stalled(const struct search *s, const double *levels_s, size_t step, size_t rank)
{
    return evened_s(s, step, rank) - levels_s[step] > fmax(noise_at(s, levels_s[step]), s->pause_s);
}

static void group_spells(const struct search *s, const double *levels_s,
                         struct pcs_spell_step *spells, uint8_t *groups)
{
    for (size_t t = 0; t < s->steps; t++) {
        for (size_t r = 0; r < s->ranks; r++) {
            if (is_stalled(s, levels_s, t, r) && (t == 0 || !is_stalled(s, levels_s, t - 1, r)))
                spells[t].begins_stall[r >= s->bounds[1]] = true;
        }
    }
    pcs_spells_find(spells, s->steps);
    for (size_t t = 0; t < s->steps; t++)
        groups[t] = groups[t] == 0 && spells[t].is_busy ? BUSY_GROUP : groups[t];
}

int pcs_levels_find(const double *times_s, size_t ranks, size_t steps, double *levels_s,
                    uint8_t *groups)
{
    if (ranks == 1) {
        const double mean_s = gsl_stats_mean(times_s, 1, steps);
        for (size_t t = 0; t < steps; t++)
            levels_s[t] = mean_s;
        memset(groups, 0, steps);
        return 0;
    }
    [[gnu::cleanup(pcs_free)]] double *memory = PCS_TRY_NEW(double, 2 * ranks + 7 * steps);
    [[gnu::cleanup(pcs_free)]] struct pcs_spell_step *spells =
        PCS_TRY_NEW(struct pcs_spell_step, steps);
    if (!memory || !spells)
        return -1;
    struct search s = {.times_s = times_s,
                       .ranks = ranks,
                       .steps = steps,
                       .fast_s = memory,
                       .halves_s = {memory + ranks, memory + ranks + steps},
                       .usual_s = memory + ranks + 2 * steps,
                       .scratch = memory + ranks + 3 * steps};
    find_fast_times(&s);
    divide_ranks(&s);
    estimate_halves(&s);
    find_usual_levels(&s);
    find_groups(&s, groups);
    for (uint8_t group = 0; group < OCTAVES; group++)
        find_levels(&s, groups, group, group > 0 || are_ordinary_halves_correlated(&s), levels_s);
    group_spells(&s, levels_s, spells, groups);
    return 0;
}
