/*
 * The work of one rank, step by step: how long it computes and which delay is added. The
 * message-level and the round-level machines both draw from here, so they see the same times.
 * A replica of several GPUs takes the time of its slowest GPU.
 */
#ifndef PCS_RUN_WORK_H
#define PCS_RUN_WORK_H

#include "sim/run/rank/compute_limit.h"
#include "sim/scenario/scenario.h"

struct pcs_work;

/** The times of one step. The delay comes first, then the forward and the backward pass. */
struct pcs_step_work {
    double work_s;  /**< base work, after the host's slowdown and the compute limit */
    double delay_s; /**< injected delay, which the host's slowdown does not scale */
};

/**
 * @param scenario  borrowed until the work is destroyed
 * @param slowdown  of the rank's host; 1 for a normal host
 * @param limit     shared by all ranks and borrowed; NULL without workload.compute_limit
 * @return NULL when there is no memory
 */
struct pcs_work *pcs_work_create(const struct pcs_scenario *scenario, int rank, double slowdown,
                                 struct pcs_compute_limit *limit);
/** NULL is allowed. */
void pcs_work_destroy(struct pcs_work *work);

/** Draw the rank's next step, which begins at @p begin_s. Skipped steps draw nothing,
 *  unless pcs_skips_times() holds. */
struct pcs_step_work pcs_work_next(struct pcs_work *work, uint32_t step, double begin_s);

/** @return when each of the compute_parts of the last drawn step ends, without a limit */
const double *pcs_work_ends_s(const struct pcs_work *work);

/** Let a new work draw other times than the run's from step 1 on. Lasting draws, such as a rank's
 *  speed, stay those of the run, and a trace continues after the run's last step. */
void pcs_work_leave_run(struct pcs_work *work);

/** @return the share of the backward pass that produces @p bucket: as measured, or by its size */
double pcs_backward_part(const struct pcs_collective_spec *collective, int bucket);

#endif
