/*
 * Checks the standalone form of a sweep against its original.
 */
#ifndef PCS_SCENARIO_SWEEP_FILE_SAME_RUNS_H
#define PCS_SCENARIO_SWEEP_FILE_SAME_RUNS_H

#include "sim/scenario/sweep_file/sweep.h"

/** Check that @p text, if it were the file @p path, would give the run ids of @p sweep. Blocks.
 *  @return 0, or -1 with @p error */
int pcs_sweep_check_same_runs(const struct pcs_sweep *sweep, const char *text, const char *path,
                              struct pcs_error *error);

#endif
