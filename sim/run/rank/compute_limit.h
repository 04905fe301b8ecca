/*
 * A limit on the computing of a step (DropCompute): what a rank has not done by then is left out.
 *
 * N. Giladi et al., DropCompute, 2023. Shared by all ranks of a simulation, as what they tell each
 * other once is: that takes no simulated time.
 */
#ifndef PCS_RUN_COMPUTE_LIMIT_H
#define PCS_RUN_COMPUTE_LIMIT_H

#include "sim/scenario/scenario.h"

struct pcs_compute_limit;

/** @param limit_s  the scenario's own, or what limit_search.h has found for `auto`
 *  @return NULL when there is no memory */
struct pcs_compute_limit *pcs_compute_limit_create(const struct pcs_scenario *scenario,
                                                   double limit_s);
/** NULL is allowed. */
void pcs_compute_limit_destroy(struct pcs_compute_limit *limit);

/**
 * Cut the work of a step.
 *
 * @param ends_s  when each part of its work ends, from the step's begin; ascending
 * @return seconds of the last part's end by which the work is shorter
 */
double pcs_compute_limit_cut(struct pcs_compute_limit *limit, uint32_t step, const double *ends_s);

/** @return the share of parts that was left out, of the steps that count; NAN without any */
double pcs_compute_limit_dropped(const struct pcs_compute_limit *limit);

#endif
