/*
 * A sweep repeats the runs of an earlier model, but it can still collect them, keep their table and
 * print their scenarios. Their ids differ from today's, so the scenario that the folder has stored
 * for a run tells which planned run it is.
 */
#ifndef PCS_SWEEP_EARLIER_PLAN_H
#define PCS_SWEEP_EARLIER_PLAN_H

#include "sim/sweep/plan.h"

/** It starts with zeros, and must not be moved. */
struct pcs_earlier_plan {
    struct pcs_plan plan; /**< today's, with the stored id and scenario of each run that is found */
    struct pcs_sweep sweep; /**< borrows from today's */
    size_t found;
    size_t finished;      /**< runs of earlier models in the folder, of any sweep */
    bool lacks_scenarios; /**< the folder has a finished run without its scenario */
};

/** @param plan  today's, after pcs_lookup_runs() in the request's folder. Blocks. */
enum pcs_status pcs_earlier_plan_make(struct pcs_earlier_plan *earlier, const struct pcs_plan *plan,
                                      const struct pcs_sweep_request *request,
                                      struct pcs_error *error);

/** @return the stored scenario.yaml of a run that was found, to free() */
char *pcs_earlier_plan_scenario(const struct pcs_plan *plan, const struct pcs_planned_run *run);

#endif
