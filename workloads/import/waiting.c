/*
 * Tests whether the times of a log are whole steps, which include the wait for the slowest rank.
 *
 * Ranks that wait for each other differ only in when they read their clocks. Either these
 * differences are tiny, or they cancel: a step that is too long on one rank is followed by one that
 * is too short, which gives a correlation of -0.5 at lag 1. Medians and clipping keep checkpoints,
 * warm-up and pauses from deciding the tests. Small differences are no sign of waiting if the steps
 * vary no more than independent ranks explain, because whole steps all vary with the slowest rank.
 */
#include <math.h>
#include <string.h>

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_statistics_double.h>

#include "sim/base/text/allocate.h"
#include "workloads/import/import.h"

/* Ranks count as equal below this share of a step, or of the spread between steps. */
#define EQUAL_OF_STEP 0.01
#define EQUAL_OF_SPREAD 0.05
/* Even ranks count as independent if they differ by at least this share of a step, in a log of so
 * many steps, and their common variance is below this share of their own. */
#define INDEPENDENT_OF_STEP 0.003
#define INDEPENDENT_STEPS_MIN 20
#define COMMON_VARIANCE_MAX 0.25
/* The correlation must be below this, and so many standard errors below that of independence. */
#define CORRELATION_MAX (-0.2)
#define STANDARD_ERRORS 2.6
#define CLIP_DEVIATIONS 3.5
#define TOTALS_CHANCE 0.002
/* Ranks that wait cannot drift apart, so their squared offsets are below this share of the
 * variance, apart from the chance of a short log. */
#define OFFSETS_MAX 0.1
#define STEPS_MIN 8
/* The statistical tests use a sample of a large log. */
#define SAMPLE_RANKS 64
#define SAMPLE_STEPS 4096

struct sample {
    size_t ranks, steps;
    double *deviations; /* from the step's median, relative to it, at [rank * steps + step] */
    double *medians, *spreads, *work;
};

/* The slowest rank is checked too, because one straggler among thousands adds little variance. The
 * first step is ignored, because ranks start at different times. */
static bool are_equal(const struct pcs_delay_table *table)
{
    double level = 0, variance = 0, waiting = 0, steps = 0;

    for (uint32_t step = table->steps >= STEPS_MIN; step < table->steps; step++) {
        double sum = 0, squares = 0, slowest = 0;
        for (int rank = 0; rank < table->ranks; rank++) {
            const double seconds = pcs_trace_at(table, rank, step);
            sum += seconds;
            squares += seconds * seconds;
            slowest = seconds > slowest ? seconds : slowest;
        }
        const double mean = sum / table->ranks;
        level += mean;
        variance += fmax(squares / table->ranks - mean * mean, 0);
        waiting += slowest - mean;
        steps++;
    }
    return sqrt(variance * steps) <= EQUAL_OF_STEP * level && waiting <= 4 * EQUAL_OF_STEP * level;
}

static void fill(struct sample *s, const struct pcs_delay_table *table)
{
    for (size_t step = 0; step < s->steps; step++) {
        double *column = s->deviations + step;
        for (size_t rank = 0; rank < s->ranks; rank++)
            s->work[rank] = column[rank * s->steps] =
                pcs_trace_at(table, (int)(rank * (size_t)table->ranks / s->ranks), (uint32_t)step);
        const double median = s->medians[step] = gsl_stats_median(s->work, 1, s->ranks);
        for (size_t rank = 0; rank < s->ranks; rank++)
            column[rank * s->steps] = median > 0 ? column[rank * s->steps] / median - 1 : 0;
        s->spreads[step] = gsl_stats_variance(column, s->steps, s->ranks);
    }
}

/* @return the root mean square of the spread within steps, relative to the step */
static double spread_within(const struct sample *s)
{
    const size_t first = s->steps >= STEPS_MIN;

    return sqrt(gsl_stats_mean(s->spreads + first, 1, s->steps - first));
}

/* @return a lower confidence bound of the robust spread between steps, relative to the step */
static double spread_between(struct sample *s)
{
    const double spread = gsl_stats_mad(s->medians, 1, s->steps, s->work);

    return spread / gsl_stats_median(s->medians, 1, s->steps) *
           exp(-STANDARD_ERRORS / sqrt((double)s->steps));
}

/* @return the mean of values that are not negative, without the influence of outliers */
static double clipped_mean(double *values, size_t n)
{
    const double limit =
        CLIP_DEVIATIONS * CLIP_DEVIATIONS * gsl_stats_select(values, 1, n, 2 * n / 3);
    double sum = 0;

    for (size_t i = 0; i < n; i++)
        sum += fmin(values[i], limit);
    return sum / (double)n;
}

static bool are_independent(struct sample *s)
{
    double *means = s->work + s->steps;

    if (s->steps < INDEPENDENT_STEPS_MIN)
        return false;
    for (size_t step = 0; step < s->steps; step++) {
        means[step] =
            s->medians[step] * (1 + gsl_stats_mean(s->deviations + step, s->steps, s->ranks));
        s->work[step] = s->spreads[step];
    }
    const double within = clipped_mean(s->work, s->steps),
                 center = gsl_stats_median(means, 1, s->steps);
    for (size_t step = 0; step < s->steps; step++)
        s->work[step] = pow(means[step] / center - 1, 2);
    /* Independent ranks give within / ranks, which a short log can exceed by chance. */
    const double chance = 1 + STANDARD_ERRORS * sqrt(2 / (double)s->steps);
    return sqrt(within) >= INDEPENDENT_OF_STEP &&
           clipped_mean(s->work, s->steps) <
               (chance / (double)s->ranks + COMMON_VARIANCE_MAX) * within;
}

static void subtract(double *values, size_t stride, size_t n, double amount)
{
    for (size_t i = 0; i < n; i++)
        values[i * stride] -= amount;
}

/* Clip each rank's outliers, and remove the means of the steps. */
static void clip(struct sample *s)
{
    for (size_t rank = 0; rank < s->ranks; rank++) {
        double *row = s->deviations + rank * s->steps;
        memcpy(s->work, row, s->steps * sizeof *row);
        const double center = gsl_stats_median(s->work, 1, s->steps);
        for (size_t step = 0; step < s->steps; step++)
            s->work[step] = fabs(row[step] - center);
        /* Two thirds of normal values lie within one standard deviation. */
        const double limit =
            CLIP_DEVIATIONS * gsl_stats_select(s->work, 1, s->steps, 2 * s->steps / 3);
        for (size_t step = 0; step < s->steps; step++)
            row[step] = fmin(fmax(row[step], center - limit), center + limit);
    }
    for (size_t step = 0; step < s->steps; step++)
        subtract(s->deviations + step, s->steps, s->ranks,
                 gsl_stats_mean(s->deviations + step, s->steps, s->ranks));
}

static bool differences_cancel(struct sample *s)
{
    const double ranks = (double)s->ranks, steps = (double)s->steps;
    double lagged = 0, variances = 0, squared_variances = 0, offsets = 0;

    clip(s);
    for (size_t rank = 0; rank < s->ranks; rank++) {
        const double *row = s->deviations + rank * s->steps,
                     mean = gsl_stats_mean(row, 1, s->steps);
        const double variance = gsl_stats_tss_m(row, 1, s->steps, mean) / steps;
        for (size_t step = 1; step < s->steps; step++)
            lagged += (row[step] - mean) * (row[step - 1] - mean) / steps;
        variances += variance;
        squared_variances += variance * variance;
        offsets += mean * mean;
    }
    if (!(variances > 1e-18) || offsets > (OFFSETS_MAX + 4 / steps) * variances)
        return false;
    const double correlation = lagged / variances;
    const double error = sqrt(squared_variances * ranks / (ranks - 1) / steps) / variances;
    /* In a short log, totals that are too close for chance confirm a weaker correlation. */
    return correlation < CORRELATION_MAX &&
           (correlation < -1 / steps - STANDARD_ERRORS * error ||
            gsl_cdf_chisq_P((ranks - 1) * steps * offsets / variances, ranks - 1) < TOTALS_CHANCE);
}

bool pcs_trace_holds_waiting(const struct pcs_delay_table *table)
{
    struct sample s = {.ranks = table->ranks < SAMPLE_RANKS ? (size_t)table->ranks : SAMPLE_RANKS,
                       .steps = table->steps < SAMPLE_STEPS ? table->steps : SAMPLE_STEPS};

    if (table->ranks < 2)
        return true;
    [[gnu::cleanup(pcs_free)]] double *memory = PCS_NEW(double, (s.ranks + 4) * s.steps + s.ranks);
    s.deviations = memory;
    s.medians = s.deviations + s.ranks * s.steps;
    s.spreads = s.medians + s.steps;
    s.work = s.spreads + s.steps;
    fill(&s, table);
    const double within = spread_within(&s);
    return (within < EQUAL_OF_STEP && are_equal(table) && !are_independent(&s)) ||
           within < EQUAL_OF_SPREAD * spread_between(&s) ||
           (s.steps >= STEPS_MIN && differences_cancel(&s));
}
