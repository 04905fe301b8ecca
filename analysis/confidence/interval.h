/*
 * Intervals of 95 % confidence, each with the method that gave it.
 */
#ifndef PCS_ANALYSIS_CONFIDENCE_INTERVAL_H
#define PCS_ANALYSIS_CONFIDENCE_INTERVAL_H

#include <stdbool.h>
#include <stddef.h>

struct pcs_interval {
    double low, high; /**< NAN when there is none: the method says why */
    char method[103]; /**< holds no comma */
};

/** No interval. @param why holds no comma */
struct pcs_interval pcs_interval_none(const char *why);

/** Append a text without a comma to the method. */
void pcs_interval_qualify(struct pcs_interval *interval, const char *text);

/** @return the two-sided quantile of Student's t: 1.96 for many degrees of freedom */
double pcs_student(double degrees);

/* ---- over runs, whose values are independent ------------------------------------------------ */

/** The resamples of the bootstrap. They depend only on the number of values, so a caller with many
 *  intervals keeps them from call to call. Zero-initialised, there are none yet. */
struct pcs_resamples {
    size_t n;
    unsigned char *counts; /**< how often each value is in each resample; 1 kB per value */
};

void pcs_resamples_fini(struct pcs_resamples *resamples);

/**
 * Of the mean of @p n independent values: by Student's t below 30 of them or if nearly all agree,
 * and otherwise by the studentized bootstrap. The same values give the same interval.
 *
 * @param resamples  may be NULL
 */
struct pcs_interval pcs_interval_seeds(const double *values, size_t n,
                                       struct pcs_resamples *resamples);

/** What one run has done, and how long that took. */
struct pcs_effort {
    double work, time_s;
};

/**
 * Of the total work divided by the total time of @p n runs, by the delta method on the logarithm
 * with Student's t.
 *
 * @param baselines  NULL, or the runs with the same seeds, by whose rate the result is divided
 * @param centre     set to that rate or speedup
 */
struct pcs_interval pcs_interval_rate(const struct pcs_effort *runs,
                                      const struct pcs_effort *baselines, size_t n, double *centre);

/* ---- within a run, whose steps depend on each other ----------------------------------------- */

#define PCS_BATCHES 20

/**
 * Of sum(sums) / sum(counts) over the @p n steps of a run, by batch means.
 *
 * The steps are cut into 20 batches, whose means are taken for independent. They are nearly so
 * when a batch is at least 9 times (1 + r) / (1 - r) steps long, with the correlation r of
 * neighbouring steps; otherwise the run is too short for an interval. At r = 0 it takes 180
 * steps, at r = 0.8 1,620.
 *
 * @param counts  NULL for a mean over the steps: 1 each
 */
struct pcs_interval pcs_interval_batch_means(const double *sums, const double *counts, size_t n);

/** @return whether @p n successive values give batches that are long enough, as defined above */
bool pcs_batches_are_long(const double *values, size_t n);

/** @return the batch of step @p t of @p n */
int pcs_batch_of(size_t n, size_t t);

enum pcs_centre { PCS_CENTRE_MEDIAN, PCS_CENTRE_MEAN };

/**
 * Of the median or the mean over ranks of their speeds, by half-samples of the batches.
 *
 * @param steps_per_s  that average
 * @param times_s      what each rank took for the steps of each batch
 * @param steps        of all batches
 */
struct pcs_interval pcs_interval_speed(enum pcs_centre average, double steps_per_s,
                                       const double (*times_s)[PCS_BATCHES], int ranks,
                                       size_t steps);

/** Values in ascending order. */
struct pcs_sorted {
    const double *values;
    size_t n;
};

/** Of the quantile @p q of @p all values of a run, by resampling its batches. */
struct pcs_interval pcs_interval_quantile(const struct pcs_sorted batches[PCS_BATCHES],
                                          struct pcs_sorted all, double q);

#endif
