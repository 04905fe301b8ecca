/*
 * Which advice fits a stored run. tests/analysis/report/advice.py checks that the scenario accepts
 * it.
 */
#ifndef PCS_ANALYSIS_RESULTS_RUN_CURES_H
#define PCS_ANALYSIS_RESULTS_RUN_CURES_H

#include "analysis/results/run.h"

struct pcs_cures pcs_run_cures(const struct pcs_run *run);

#endif
