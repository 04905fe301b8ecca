/*
 * Finds the timers of which another timer is the sum, from a sample of the rows alone.
 */
#ifndef PCS_WORKLOADS_IMPORT_LOGS_PARTS_H
#define PCS_WORKLOADS_IMPORT_LOGS_PARTS_H

#include "workloads/import/logs/sums.h"

struct pcs_moments {
    double mean[PCS_METRICS_MAX], covariance[PCS_METRICS_MAX][PCS_METRICS_MAX];
    int n, order[PCS_METRICS_MAX]; /**< the timers, longest first; none if the rows are too few */
};

/** @param is_within  only the differences between the ranks of a step count, so all means are 0 */
void pcs_moments_measure(struct pcs_moments *moments, const struct pcs_logs *logs, uint64_t timers,
                         bool is_within);

/** The mean and the standard deviation of a sum over the rows. */
struct pcs_rest {
    double mean, sd;
};
struct pcs_rest pcs_moments_of(const struct pcs_moments *moments, struct pcs_sum sum);

/** The part of a total that lacks a timer. */
struct pcs_gap {
    double share;  /**< at most this share of the total */
    double per_sd; /**< it counts against a sum like a standard deviation this many times smaller */
};

/** @return those of @p timers that leave the steadiest rest of @p total, or 0 */
uint64_t pcs_moments_find_parts(const struct pcs_moments *moments, struct pcs_sum total,
                                uint64_t timers, struct pcs_gap gap);

#endif
