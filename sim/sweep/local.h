/*
 * Running the selected runs of a sweep on this computer's processors.
 */
#ifndef PCS_SWEEP_LOCAL_H
#define PCS_SWEEP_LOCAL_H

#include "sim/sweep/lock.h"

/**
 * Simulate the selected runs and append a row for each. Blocks.
 *
 * @param signal  set to the signal that interrupted the runs, or to 0
 * @return PCS_OK also if runs failed and their rows say so
 */
enum pcs_status pcs_sweep_run_local(const struct pcs_plan *plan,
                                    const struct pcs_sweep_request *request,
                                    const struct pcs_sweep_lock *lock, int *signal,
                                    struct pcs_error *error);

#endif
