/*
 * Intervals and shares by hand. Their coverage is tests/analysis/intervals.c.
 */
#include <criterion/criterion.h>
#include <math.h>
#include <stdlib.h>

#include <gsl/gsl_randist.h>

#include "analysis/confidence/interval.h"

static void expect_near(double found, double expected, double tolerance)
{
    cr_expect(fabs(found - expected) <= tolerance, "%.12g, expected %.12g", found, expected);
}

Test(confidence, t_by_hand)
{
    const double values[] = {1, 2, 3, 4, 5};
    struct pcs_interval interval = pcs_interval_seeds(values, 5, NULL);

    /* t of 4 degrees is 2.776445, sd sqrt(2.5) */
    expect_near(interval.low, 3 - 2.776445105 * sqrt(2.5 / 5), 1e-8);
    expect_near(interval.high, 3 + 2.776445105 * sqrt(2.5 / 5), 1e-8);
    cr_expect_str_eq(interval.method, "t over 5 runs");
    interval = pcs_interval_seeds(values, 1, NULL);
    cr_expect(isnan(interval.low) && isnan(interval.high));
}

Test(confidence, methods_by_number_of_seeds)
{
    double values[40];

    for (int i = 0; i < 40; i++)
        values[i] = 1 + i % 7;
    cr_expect_str_eq(pcs_interval_seeds(values, 29, NULL).method, "t over 29 runs");
    cr_expect_str_eq(pcs_interval_seeds(values, 30, NULL).method, "bootstrap over 30 runs");
}

Test(confidence, a_rate_is_total_work_over_total_time)
{
    const struct pcs_effort runs[] = {{1, 1}, {1, 3}}, baselines[] = {{1, 2}, {1, 6}};
    double centre;
    struct pcs_interval interval = pcs_interval_rate(runs, NULL, 2, &centre);

    /* The mean time is 2 with the standard error 1, so that of its logarithm is 1/2. */
    expect_near(centre, 0.5, 1e-12);
    expect_near(log(interval.high / centre), 12.706204736 / 2, 1e-6);
    interval = pcs_interval_rate(runs, baselines, 2, &centre);
    expect_near(centre, 2, 1e-12);
    expect_near(interval.low, 2, 1e-12);
}

Test(confidence, the_bootstrap_repeats)
{
    double values[50];

    for (int i = 0; i < 50; i++)
        values[i] = sqrt(i);
    struct pcs_interval first = pcs_interval_seeds(values, 50, NULL);
    struct pcs_interval again = pcs_interval_seeds(values, 50, NULL);

    cr_expect(first.low < first.high);
    cr_expect(first.low == again.low && first.high == again.high);
}

Test(confidence, equal_values_are_sure)
{
    double values[200];

    for (int i = 0; i < 200; i++)
        values[i] = 2;
    cr_expect(pcs_interval_seeds(values, 50, NULL).low == 2);
    cr_expect(pcs_interval_seeds(values, 50, NULL).high == 2);
    struct pcs_interval interval = pcs_interval_batch_means(values, NULL, 200);
    cr_expect(interval.low == 2 && interval.high == 2);
}

Test(confidence, batch_means_by_hand)
{
    /* 20 batches of 10, whose means are 0 and 1 in turn: mean 1/2, variance 20 (1/4) / 19 */
    double values[200];

    for (int i = 0; i < 200; i++)
        values[i] = (i % 2 ? 1 : -1) + (double)(i / 10 % 2); /* neighbours are not alike */
    struct pcs_interval interval = pcs_interval_batch_means(values, NULL, 200);
    double half = 2.093024054 * sqrt(5.0 / 19 / 20);

    expect_near(interval.low, 0.5 - half, 1e-8);
    expect_near(interval.high, 0.5 + half, 1e-8);
    cr_expect_str_eq(interval.method, "batch means of 20");
}

Test(confidence, batch_means_of_a_ratio_take_the_ratio_of_sums)
{
    double sums[400], counts[400];

    for (int i = 0; i < 400; i++) {
        counts[i] = i % 2 ? 3 : 1;
        sums[i] = i % 2 ? 3 : 5; /* 8 of 4, not the mean of 5 and 1 */
    }
    struct pcs_interval interval = pcs_interval_batch_means(sums, counts, 400);
    expect_near(interval.low, 2, 1e-12);
    expect_near(interval.high, 2, 1e-12);
}

Test(confidence, how_long_a_run_must_be)
{
    double values[4000];
    gsl_rng *rng = gsl_rng_alloc(gsl_rng_mt19937);

    for (int i = 0; i < 4000; i++)
        values[i] = i % 2;
    cr_expect(isnan(pcs_interval_batch_means(values, NULL, 179).low));
    cr_expect(!isnan(pcs_interval_batch_means(values, NULL, 180).low));
    values[0] = 0; /* correlation 0.8: 9 times as long */
    for (int i = 1; i < 4000; i++)
        values[i] = 0.8 * values[i - 1] + gsl_ran_gaussian(rng, 1);
    cr_expect(isnan(pcs_interval_batch_means(values, NULL, 1000).low));
    cr_expect(!isnan(pcs_interval_batch_means(values, NULL, 4000).low));
    for (int i = 0; i < 4000; i++)
        values[i] = i; /* a trend never is */
    cr_expect(isnan(pcs_interval_batch_means(values, NULL, 4000).low));
    gsl_rng_free(rng);
}

/* A third of the resamples miss the only run that differs, and vary by next to nothing. */
Test(seeds, stay_sensible_when_nearly_all_agree)
{
    double values[100];
    struct pcs_resamples resamples = {0};

    for (int i = 0; i < 100; i++)
        values[i] = 5e-6 * (1 + 1e-9 * (i % 7));
    cr_expect_str_eq(pcs_interval_seeds(values, 100, &resamples).method, "bootstrap over 100 runs");
    values[17] = 105e-6;
    const struct pcs_interval interval = pcs_interval_seeds(values, 100, &resamples);
    cr_expect_str_eq(interval.method, "t over 100 runs");
    cr_expect(fabs(interval.low - 4.016e-6) < 1e-9 && fabs(interval.high - 7.984e-6) < 1e-9);
    pcs_resamples_fini(&resamples);
}
