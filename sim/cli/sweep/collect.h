/*
 * The end of a sweep: the tables, and the summary for the user.
 */
#ifndef PCS_CLI_SWEEP_COLLECT_H
#define PCS_CLI_SWEEP_COLLECT_H

#include "sim/cli/sweep/options.h"
#include "sim/sweep/plan.h"

/**
 * Read the folder again and write results.csv and failed.csv if no run is missing. With --collect
 * an incomplete table is written too, unless it would replace rows that it lacks.
 *
 * @return the exit code of the sweep, after a message
 */
int pcs_sweep_collect(struct pcs_plan *plan, const struct pcs_sweep_options *options);

#endif
