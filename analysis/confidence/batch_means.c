/*
 * Batch means (Law, Kelton: Simulation Modeling and Analysis, 9.5.3).
 */
#include <math.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>

#include <gsl/gsl_statistics_double.h>

#include "analysis/confidence/interval.h"
#include "sim/base/text/allocate.h"

/* A batch is this many times the steps that are worth one independent step. */
#define BATCH_LENGTHS 9.0
/* Above this correlation of neighbouring batches they are not independent: about 1 in 100 runs
   whose batches are independent is above it. */
#define BATCH_CORRELATION_MAX 0.5

/* Batch i starts at step n * i / PCS_BATCHES, rounded down. */
int pcs_batch_of(size_t n, size_t t)
{
    return (int)((PCS_BATCHES * (t + 1) - 1) / n);
}

/** Correlation of neighbours; 0 when all are equal. */
static double correlation(const double *values, size_t n)
{
    double r = gsl_stats_lag1_autocorrelation(values, 1, n);

    return isfinite(r) ? r : 0;
}

bool pcs_batches_are_long(const double *values, size_t n)
{
    if (n < PCS_BATCHES)
        return false;
    double r = correlation(values, n);
    double worth = r > 0 ? (1 + r) / (1 - r) : 1; /* steps worth one that is independent */

    return (double)n >= PCS_BATCHES * BATCH_LENGTHS * worth;
}

/** The mean over steps; NAN when they have no count. */
static double mean_of(const double *sums, const double *counts, size_t first, size_t end)
{
    double sum = 0, count = 0;

    for (size_t t = first; t < end; t++) {
        sum += sums[t];
        count += counts ? counts[t] : 1;
    }
    return count > 0 ? sum / count : (double)NAN;
}

struct pcs_interval pcs_interval_batch_means(const double *sums, const double *counts, size_t n)
{
    double *values = PCS_NEW(double, n);
    double batches[PCS_BATCHES], half = (double)NAN;
    size_t kept = 0;

    for (size_t t = 0; t < n; t++) {
        values[kept] = mean_of(sums, counts, t, t + 1);
        if (!isnan(values[kept]))
            kept++;
    }
    for (size_t i = 0; i < PCS_BATCHES; i++)
        batches[i] = mean_of(sums, counts, n * i / PCS_BATCHES, n * (i + 1) / PCS_BATCHES);
    if (pcs_batches_are_long(values, kept) &&
        correlation(batches, PCS_BATCHES) <= BATCH_CORRELATION_MAX)
        half = pcs_student(PCS_BATCHES - 1) * gsl_stats_sd(batches, 1, PCS_BATCHES) /
               sqrt(PCS_BATCHES);
    free(values);
    if (isnan(half)) /* also when a batch has no count */
        return pcs_interval_none("too short for an interval");
    struct pcs_interval interval = {.low = mean_of(sums, counts, 0, n) - half,
                                    .high = mean_of(sums, counts, 0, n) + half};
    snprintf(interval.method, sizeof interval.method, "batch means of %d", PCS_BATCHES);
    return interval;
}
