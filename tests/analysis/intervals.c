/*
 * Coverage of the intervals, over 2,000 replications each of a process whose truth is known.
 *
 * The share of intervals that hold the truth must be 95 % +- 2 %. If an interval covers 95 %
 * exactly, this share has a standard deviation of 0.49 %: a false alarm is beyond 4.1 of them, 4 in
 * 100,000 seeds. The seeds are fixed, so a test always gives the same answer; the share it found is
 * printed.
 */
#include <criterion/criterion.h>
#include <math.h>
#include <stdlib.h>

#include <gsl/gsl_randist.h>
#include <gsl/gsl_rng.h>
#include <gsl/gsl_statistics_double.h>

#include "analysis/summary.h"

#define REPLICATIONS 2000
#define STEPS_MAX 2000

static gsl_rng *seeded(unsigned long seed)
{
    gsl_rng *rng = gsl_rng_alloc(gsl_rng_mt19937);

    cr_assert(rng);
    gsl_rng_set(rng, seed);
    return rng;
}

/** x(t) = r x(t-1) + e, stationary, mean 0, standard deviation 1 / sqrt(1 - r^2). */
static void draw_ar1(gsl_rng *rng, double r, double *values, size_t n)
{
    double x = gsl_ran_gaussian(rng, 1 / sqrt(1 - r * r));

    for (size_t t = 0; t < n; t++) {
        values[t] = x;
        x = r * x + gsl_ran_gaussian(rng, 1);
    }
}

static int holds(const struct pcs_interval *interval, double truth)
{
    return interval->low <= truth && truth <= interval->high;
}

static void expect_coverage(int held, int n, const char *what)
{
    double share = (double)held / n;

    printf("%s: coverage %.2f %% of %d\n", what, 100 * share, n);
    cr_expect(fabs(share - 0.95) <= 0.02, "%s: coverage %.4f of %d", what, share, n);
}

/** An interval that takes the steps of a run for independent. */
static struct pcs_interval naive(const double *values, size_t n)
{
    double mean = gsl_stats_mean(values, 1, n);
    double half = 1.96 * gsl_stats_sd(values, 1, n) / sqrt((double)n);

    return (struct pcs_interval){.low = mean - half, .high = mean + half};
}

Test(intervals, batch_means_of_an_autoregressive_process)
{
    gsl_rng *rng = seeded(1);
    double values[STEPS_MAX];
    int held = 0, given = 0, naive_held = 0;

    for (int i = 0; i < REPLICATIONS; i++) {
        draw_ar1(rng, 0.8, values, STEPS_MAX);
        struct pcs_interval interval = pcs_interval_batch_means(values, NULL, STEPS_MAX);
        struct pcs_interval other = naive(values, STEPS_MAX);
        given += !isnan(interval.low);
        held += holds(&interval, 0);
        naive_held += holds(&other, 0);
    }
    /* nearly all runs are long enough, and those that are not do not choose the good ones */
    cr_expect(given > 0.97 * REPLICATIONS, "%d of %d have an interval", given, REPLICATIONS);
    expect_coverage(held, given, "batch means, correlation 0.8, 2,000 steps");
    /* the naive interval is a third as wide as it should be: 1.96 / 3 standard deviations, 49 % */
    printf("naive: coverage %.2f %%\n", 100.0 * naive_held / REPLICATIONS);
    cr_expect(naive_held < 0.55 * REPLICATIONS, "naive intervals hold the truth: %d", naive_held);
    gsl_rng_free(rng);
}

Test(intervals, batch_means_of_independent_steps)
{
    gsl_rng *rng = seeded(2);
    double values[400];
    int held = 0, given = 0;

    for (int i = 0; i < REPLICATIONS; i++) {
        for (int t = 0; t < 400; t++)
            values[t] = gsl_ran_exponential(rng, 1);
        struct pcs_interval interval = pcs_interval_batch_means(values, NULL, 400);
        given += !isnan(interval.low);
        held += holds(&interval, 1);
    }
    cr_expect(given > 0.97 * REPLICATIONS, "%d of %d have an interval", given, REPLICATIONS);
    expect_coverage(held, given, "batch means, exponential, 400 steps");
    gsl_rng_free(rng);
}

/** At 64 steps and a correlation of 0.8 batch means would cover 82 %: no interval is given. */
Test(intervals, too_short_a_run_has_none)
{
    gsl_rng *rng = seeded(3);
    double values[64];

    for (int i = 0; i < REPLICATIONS; i++) {
        draw_ar1(rng, 0.8, values, 64);
        struct pcs_interval interval = pcs_interval_batch_means(values, NULL, 64);
        cr_assert(isnan(interval.low));
        cr_assert_str_eq(interval.method, "too short for an interval");
    }
    gsl_rng_free(rng);
}

/** The speedup over runs whose times vary widely together, and a little on their own. */
static struct pcs_interval draw_speedup(gsl_rng *rng, size_t seeds, double speedup, double *centre)
{
    struct pcs_effort runs[64], baselines[64];

    for (size_t s = 0; s < seeds; s++) {
        const double common_s = exp(gsl_ran_gaussian(rng, 0.2));
        runs[s] = (struct pcs_effort){1, common_s * exp(gsl_ran_gaussian(rng, 0.1)) / speedup};
        baselines[s] = (struct pcs_effort){1, common_s * exp(gsl_ran_gaussian(rng, 0.1))};
    }
    return pcs_interval_rate(runs, baselines, seeds, centre);
}

static void check_ratio(size_t seeds, unsigned long seed, const char *method, const char *what)
{
    gsl_rng *rng = seeded(seed);
    double centre;
    int held = 0;

    for (int i = 0; i < REPLICATIONS; i++) {
        struct pcs_interval interval = draw_speedup(rng, seeds, 1.5, &centre);
        cr_assert(interval.low < centre && centre < interval.high);
        cr_assert_str_eq(interval.method, method);
        held += holds(&interval, 1.5);
    }
    expect_coverage(held, REPLICATIONS, what);
    gsl_rng_free(rng);
}

Test(intervals, ratio_at_10_seeds)
{
    check_ratio(10, 4, "paired t of log ratios over 10 runs", "paired t, 10 seeds");
}

Test(intervals, ratio_at_50_seeds, .timeout = 60)
{
    check_ratio(50, 5, "paired t of log ratios over 50 runs", "paired t, 50 seeds");
}

/** The mean of an exponential distribution is skewed: the studentized bootstrap takes it. */
Test(intervals, mean_at_50_seeds, .timeout = 60)
{
    gsl_rng *rng = seeded(6);
    double values[50];
    int held = 0;

    for (int i = 0; i < REPLICATIONS; i++) {
        for (int s = 0; s < 50; s++)
            values[s] = gsl_ran_exponential(rng, 1);
        struct pcs_interval interval = pcs_interval_seeds(values, 50, NULL);
        held += holds(&interval, 1);
    }
    expect_coverage(held, REPLICATIONS, "bootstrap of a mean, exponential, 50 seeds");
    gsl_rng_free(rng);
}

/* ---- speeds of the ranks of one run ------------------------------------------------------- */

#define RUN_STEPS 400

/** The median speed of the ranks of a run without network, in which a step of rank i takes an
 *  exponential time with the mean 1 + i * slope. */
static struct pcs_metric draw_median(gsl_rng *rng, int ranks, double slope)
{
    const struct pcs_column figure = {
        .name = "speed",
        .unit = "steps/s",
        .offset = offsetof(struct pcs_summary_row, figures.throughput_steps_per_s)};
    struct pcs_summary *summary = pcs_summary_create(
        &(struct pcs_summary_settings){.ranks = ranks, .steps = RUN_STEPS, .has_intervals = true});
    struct pcs_summary_figures figures;
    struct pcs_metrics metrics = {0};

    for (int i = 0; i < ranks; i++) {
        double now_s = 0;
        for (uint32_t t = 0; t < RUN_STEPS; t++) {
            const double compute_s = gsl_ran_exponential(rng, 1 + i * slope);
            now_s += compute_s;
            pcs_summary_add_step(summary, &(struct pcs_step_row){.rank = i,
                                                                 .step = t,
                                                                 .compute_s = compute_s,
                                                                 .arrive_s = now_s,
                                                                 .return_s = now_s});
        }
    }
    pcs_summary_figures(summary, RUN_STEPS, &figures);
    pcs_summary_add_metric(summary, &figure, figures.throughput_steps_per_s, false, &metrics);
    pcs_summary_destroy(summary);
    cr_assert_eq(metrics.items_n, 1);
    const struct pcs_metric median = metrics.items[0];
    pcs_metrics_fini(&metrics);
    return median;
}

/** Of the median over ranks of their speeds, with 1,000 replications. */
static void check_speeds(int ranks, double slope, unsigned long seed, const char *what)
{
    gsl_rng *rng = seeded(seed);
    const double middle = (ranks - 1) / 2, other = ranks / 2;
    const double truth = (1 / (1 + middle * slope) + 1 / (1 + other * slope)) / 2;
    int held = 0, given = 0;
    char text[100];

    for (int n = 0; n < 1000; n++) {
        const struct pcs_metric median = draw_median(rng, ranks, slope);
        given += !isnan(median.interval.low);
        held += holds(&median.interval, truth);
    }
    cr_expect(given > 970, "%d of 1000 have an interval", given);
    snprintf(text, sizeof text, "median speed of %s", what);
    expect_coverage(held, given, text);
    gsl_rng_free(rng);
}

Test(intervals, speeds_of_16_equal_ranks)
{
    check_speeds(16, 0, 9, "16 equal ranks");
}

Test(intervals, speeds_of_128_equal_ranks)
{
    check_speeds(128, 0, 10, "128 equal ranks");
}

Test(intervals, speeds_of_128_unequal_ranks)
{
    check_speeds(128, 0.005, 11, "128 unequal ranks");
}

/** Two kinds that do not differ: evidence of a difference is found in 5 % of the comparisons. */
Test(intervals, false_alarms)
{
    gsl_rng *rng = seeded(8);
    double centre;
    int alarms = 0;

    for (int i = 0; i < REPLICATIONS; i++) {
        struct pcs_interval interval = draw_speedup(rng, 10, 1, &centre);
        alarms += interval.low > 1 || interval.high < 1;
    }
    printf("false alarms: %.2f %%\n", 100.0 * alarms / REPLICATIONS);
    cr_expect(fabs((double)alarms / REPLICATIONS - 0.05) <= 0.02, "%d", alarms);
    gsl_rng_free(rng);
}
