/*
 * A sweep repeats the runs of another model, but it can still collect them, keep their table and
 * print their scenarios. For that, it is planned with the defaults and the ids of their release.
 */
#ifndef PCS_SWEEP_FORMER_PLAN_H
#define PCS_SWEEP_FORMER_PLAN_H

#include "sim/sweep/plan.h"

/** It starts with zeros, and must not be moved. */
struct pcs_former_plan {
    struct pcs_plan plan;   /**< has no runs if none was found */
    struct pcs_sweep sweep; /**< borrows from today's */
    struct pcs_document document;
};

/**
 * Find the former plan that has most stored runs, unless today's has any. Blocks.
 *
 * @param plan  today's, after pcs_lookup_runs() if the request has a folder
 * @param id    of the one run that counts, even if it is not stored; or NULL
 */
enum pcs_status pcs_former_plan_find(struct pcs_former_plan *former, const struct pcs_plan *plan,
                                     const struct pcs_sweep_request *request, const char *id,
                                     struct pcs_error *error);
void pcs_former_plan_fini(struct pcs_former_plan *former);

#endif
