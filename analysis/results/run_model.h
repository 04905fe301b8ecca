/*
 * A row of a sweep whose network model is not that of the preset in its label.
 */
#ifndef PCS_ANALYSIS_RESULTS_RUN_MODEL_H
#define PCS_ANALYSIS_RESULTS_RUN_MODEL_H

#include "analysis/results/run.h"

/** Set `has_other_model`, and add that model to the row's keys. @return -1 when out of memory */
int pcs_run_mark_other_model(struct pcs_run *run);

#endif
