/*
 * Durations of exchanges of any size. One that is too large to probe is probed on fewer ranks with
 * similar shares of rings and folds in their schedule. It is scaled by the analytic costs of both
 * sizes, and by the load on the busiest link at full size. If that load shows congestion which the
 * sample lacks, the sample is enlarged, if possible to the whole job.
 */
#ifndef PCS_RUN_ROUNDS_EXTRAPOLATION_H
#define PCS_RUN_ROUNDS_EXTRAPOLATION_H

#include "sim/run/rounds/probe.h"

/** @return the weighted sum of two sets of durations */
struct pcs_durations pcs_durations_mix(double a_weight, const struct pcs_durations *a,
                                       double b_weight, const struct pcs_durations *b);

/**
 * Blocks; fills @p error on failure.
 *
 * @param groups  number of consecutive groups of ranks that run the exchange at the same time
 */
enum pcs_status pcs_durations_find(const struct pcs_probe *probe,
                                   const struct pcs_exchange *exchange, int groups,
                                   struct pcs_durations *durations, struct pcs_error *error);

#endif
