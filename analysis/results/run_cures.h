/*
 * Which advice fits a stored run. This follows the rules of sim/scenario, and
 * tests/analysis/report/advice.py checks that the two agree.
 */
#ifndef PCS_ANALYSIS_RESULTS_RUN_CURES_H
#define PCS_ANALYSIS_RESULTS_RUN_CURES_H

#include "analysis/finding/cures.h"
#include "analysis/results/run.h"

/** A key that the run does not tell is taken to have the value that its kind sets. */
struct pcs_cures pcs_run_cures(const struct pcs_run *run);

#endif
