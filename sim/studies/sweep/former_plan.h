/*
 * A sweep repeats the runs of another model, but it can still collect them and print their
 * scenarios. For that, it is planned with the defaults and the ids of their release.
 */
#ifndef PCS_SWEEP_FORMER_PLAN_H
#define PCS_SWEEP_FORMER_PLAN_H

#include "sim/studies/sweep/plan.h"

/**
 * Replace @p plan by the former plan that finds most, unless today's finds anything. Blocks.
 *
 * @param sweep  that of the plan; it gets the `former_ids` of the new plan
 * @param id     of the run to find; NULL: the runs that the request's folder has stored
 */
enum pcs_status pcs_former_plan_choose(struct pcs_sweep *sweep,
                                       const struct pcs_sweep_request *request, const char *id,
                                       struct pcs_plan *plan, struct pcs_error *error);

#endif
