/*
 * Results from before PCS_METRICS_REVISION: which of them it affects, and their correction.
 */
#ifndef PCS_ANALYSIS_MEASURE_REVISION_H
#define PCS_ANALYSIS_MEASURE_REVISION_H

#include "analysis/results/run.h"

/** @return whether the run is older than the revision, and has a target loss or may skip steps */
bool pcs_run_needs_correction(const struct pcs_run *run);

/**
 * Correct the time to the target from training.csv, and set `metrics_state`. The speed of the job
 * must have been taken from steps.csv, if the run has that file. Blocks.
 *
 * @return 0, or -1 with the error filled
 */
int pcs_run_correct(struct pcs_run *run, struct pcs_error *error);

#endif
