/*
 * Intervals over independent values: one value a seed.
 */
#include "analysis/confidence/interval.h"

#include <math.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_rng.h>
#include <gsl/gsl_sort_double.h>
#include <gsl/gsl_statistics_double.h>
#include <string.h>

#include "sim/base/text/allocate.h"

#define TAIL 0.025
#define BOOTSTRAP_MIN 30 /* values */
#define RESAMPLES 999
/* With more values, Student's t is as good, and the resamples would take over 16 MB. */
#define BOOTSTRAP_MAX 16384
/* A resample misses the few values that differ if its error is below this part of the sample's. */
#define FLAT_ERROR 0.1
/* The quantiles are reliable with at most this many such resamples, which is 1 %. */
#define FLAT_MAX 9

struct pcs_interval pcs_interval_none(const char *why)
{
    struct pcs_interval interval = {.low = (double)NAN, .high = (double)NAN};

    memcpy(interval.method, why, strnlen(why, sizeof interval.method - 1));
    return interval;
}

void pcs_interval_qualify(struct pcs_interval *interval, const char *text)
{
    const size_t length = strlen(interval->method);

    snprintf(interval->method + length, sizeof interval->method - length, "%s", text);
}

double pcs_student(double degrees)
{
    return gsl_cdf_tdist_Pinv(1 - TAIL, degrees);
}

static double error_of(const double *values, size_t n)
{
    return gsl_stats_sd(values, 1, n) / sqrt((double)n);
}

void pcs_resamples_fini(struct pcs_resamples *resamples)
{
    free(resamples->counts);
    *resamples = (struct pcs_resamples){0};
}

static void draw_resamples(struct pcs_resamples *resamples, size_t n)
{
    if (resamples->counts && resamples->n == n)
        return;
    pcs_resamples_fini(resamples);
    gsl_rng *rng = pcs_or_exit(gsl_rng_alloc(gsl_rng_mt19937));
    *resamples = (struct pcs_resamples){n, pcs_allocate(n, RESAMPLES)};
    for (size_t i = 0; i < RESAMPLES * n; i++)
        resamples->counts[gsl_rng_uniform_int(rng, n) * RESAMPLES + i / n]++;
    gsl_rng_free(rng);
}

/**
 * The studentized bootstrap (Efron, Tibshirani: An Introduction to the Bootstrap, 1993, 12.5):
 * (mean - mean of all) / error of resamples stand in for Student's t.
 *
 * @return false, with the limits untouched, if too many resamples have nearly no error to divide by
 */
static bool bootstrap(const double *values, const struct pcs_resamples *resamples, double *least_t,
                      double *greatest_t)
{
    const size_t n = resamples->n;
    const double mean = gsl_stats_mean(values, 1, n), flat = FLAT_ERROR * error_of(values, n);
    double sums[RESAMPLES] = {0}, squares[RESAMPLES] = {0}, t[RESAMPLES];
    size_t kept = 0;

    for (size_t j = 0; j < n; j++) {
        const unsigned char *counts = &resamples->counts[j * RESAMPLES];
        const double offset = values[j] - mean;
        for (size_t i = 0; i < RESAMPLES; i++) {
            sums[i] += counts[i] * offset;
            squares[i] += counts[i] * (offset * offset);
        }
    }
    for (size_t i = 0; i < RESAMPLES; i++) {
        const double offset = sums[i] / (double)n;
        const double error = sqrt((squares[i] - sums[i] * offset) / (double)(n - 1) / (double)n);
        if (error > flat)
            t[kept++] = offset / error;
    }
    if (RESAMPLES - kept > FLAT_MAX)
        return false;
    gsl_sort(t, 1, kept);
    *least_t = gsl_stats_quantile_from_sorted_data(t, 1, kept, TAIL);
    *greatest_t = gsl_stats_quantile_from_sorted_data(t, 1, kept, 1 - TAIL);
    return true;
}

struct pcs_interval pcs_interval_seeds(const double *values, size_t n,
                                       struct pcs_resamples *resamples)
{
    struct pcs_resamples own = {0};
    struct pcs_interval interval = {};

    if (n < 2)
        return pcs_interval_none("one run: no interval");
    const double mean = gsl_stats_mean(values, 1, n), error = error_of(values, n);
    double greatest_t = pcs_student((double)n - 1), least_t = -greatest_t;
    bool is_resampled = n >= BOOTSTRAP_MIN && n <= BOOTSTRAP_MAX && error > 0;
    resamples = resamples ? resamples : &own;
    if (is_resampled)
        draw_resamples(resamples, n);
    is_resampled = is_resampled && bootstrap(values, resamples, &least_t, &greatest_t);
    pcs_resamples_fini(&own);
    interval.low = mean - greatest_t * error;
    interval.high = mean - least_t * error;
    snprintf(interval.method, sizeof interval.method, "%s over %zu runs",
             is_resampled ? "bootstrap" : "t", n);
    return interval;
}

static struct pcs_effort total_of(const struct pcs_effort *runs, size_t n)
{
    struct pcs_effort total = {0, 0};

    for (size_t i = 0; i < n; i++) {
        total.work += runs[i].work;
        total.time_s += runs[i].time_s;
    }
    return total;
}

/** @return by how much a run moves the logarithm of the total rate; these add up to 0 */
static double influence(struct pcs_effort run, struct pcs_effort total)
{
    return run.work / total.work - run.time_s / total.time_s;
}

struct pcs_interval pcs_interval_rate(const struct pcs_effort *runs,
                                      const struct pcs_effort *baselines, size_t n, double *centre)
{
    const struct pcs_effort own = total_of(runs, n);
    const struct pcs_effort other = baselines ? total_of(baselines, n) : (struct pcs_effort){1, 1};
    double squares = 0;

    *centre = (own.work / own.time_s) / (other.work / other.time_s);
    if (n < 2)
        return pcs_interval_none("one run: no interval");
    for (size_t i = 0; i < n; i++)
        squares +=
            pow(influence(runs[i], own) - (baselines ? influence(baselines[i], other) : 0), 2);
    const double half = pcs_student((double)n - 1) * sqrt(squares * (double)n / (double)(n - 1));
    struct pcs_interval interval = {.low = *centre * exp(-half), .high = *centre * exp(half)};
    snprintf(interval.method, sizeof interval.method, "%s over %zu runs",
             baselines ? "paired t of log ratios" : "t", n);
    return interval;
}
