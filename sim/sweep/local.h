/*
 * Running the selected runs of a sweep on this computer's processors.
 */
#ifndef PCS_SWEEP_LOCAL_H
#define PCS_SWEEP_LOCAL_H

#include "sim/cli/sweep/options.h"

/**
 * Simulate the selected runs and append a row for each. Blocks.
 *
 * @return an exit code, after a message; PCS_EXIT_GOOD also if runs failed and their rows say so
 */
int pcs_sweep_run_local(const struct pcs_plan *plan, const struct pcs_sweep_options *options,
                        const struct pcs_sweep_lock *lock);

#endif
