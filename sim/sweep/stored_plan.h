/*
 * The plan of all finished runs that a sweep folder holds, whichever release has stored them. It
 * needs no sweep file, and takes the values of its keys from the stored scenarios.
 */
#ifndef PCS_SWEEP_STORED_PLAN_H
#define PCS_SWEEP_STORED_PLAN_H

#include "sim/sweep/plan.h"

/** This key holds the run id, and keeps apart the runs whose scenarios were not stored. */
#define PCS_UNKNOWN_SETTING_KEY "run"

/**
 * Read the plan and the states of its runs. Blocks.
 *
 * @param sweep  supplies the first keys, and the order and spelling of their values; or NULL
 * @param plan   is zeroed, and must be released whatever the result
 */
enum pcs_status pcs_stored_plan_read(const char *folder, const struct pcs_sweep *sweep,
                                     struct pcs_plan *plan, struct pcs_error *error);

/** @return the scenario.yaml of one of its runs, to free(); NULL if the folder lacks it */
char *pcs_stored_plan_scenario(const struct pcs_plan *plan, const struct pcs_planned_run *run);

#endif
