/*
 * How reports see a run with a policy: as a kind of its own, such as `solo+policy`. No table, plot
 * or comparison then takes it for the fixed rule of its scenario.
 */
#ifndef PCS_ANALYSIS_RUN_POLICY_H
#define PCS_ANALYSIS_RUN_POLICY_H

#include "analysis/results/run.h"

/** @return the label of the run's policy; NULL if it has none, or if that is not known */
const char *pcs_run_policy_label(const struct pcs_run *run);

/** Rename the kind of a run that has a policy, once its keys and caveats are read. */
void pcs_run_mark_policy(struct pcs_run *run);

#endif
