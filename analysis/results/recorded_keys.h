/*
 * The manifest of a recording as the keys of a run, by which a report labels, groups and pairs.
 */
#ifndef PCS_ANALYSIS_RESULTS_RECORDED_KEYS_H
#define PCS_ANALYSIS_RESULTS_RECORDED_KEYS_H

#include "analysis/results/run_recording.h"

/** It tells the baselines of several programs apart, but two programs may be compared. */
#define PCS_PROGRAM_KEY "program"

/** Fill the run's scenario. @return 0, or -1 when out of memory */
int pcs_recorded_keys_take(struct pcs_run *run, const struct pcs_yaml_keys *manifest);

#endif
