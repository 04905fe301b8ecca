/*
 * Goodput: the gradients per second that reach the model. Every gain in a headline of `run`,
 * `report` and `compare` is a gain in goodput.
 *
 * Work does not count if its gradient was lost, its step was skipped, or a compute limit dropped
 * it. Gradients that are left over at the end, local steps and sparse residuals do count.
 */
#ifndef PCS_ANALYSIS_FINDING_GOODPUT_H
#define PCS_ANALYSIS_FINDING_GOODPUT_H

#include <stdint.h>

/** A smaller gain is not worth the trouble. */
#define PCS_GAIN_MIN 0.05

/** @param job_steps_per_s  see pcs_job_steps_per_s() @return gradients per second */
static inline double pcs_goodput(int ranks, double job_steps_per_s, double counted_share)
{
    return ranks * job_steps_per_s * counted_share;
}

/** @return the share of the work that counts, from the shares of the gradients that never count
 *  and of the computing that was dropped. The second is NAN without a compute limit. */
static inline double pcs_counted_share(double uncounted_gradients, double dropped_compute)
{
    return (1 - uncounted_gradients) * (dropped_compute > 0 ? 1 - dropped_compute : 1);
}

#endif
