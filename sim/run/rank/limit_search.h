/*
 * The search of `workload.compute_limit: auto`, which precedes step 0.
 *
 * As in N. Giladi et al., DropCompute, 2023, all ranks note when the parts of some whole steps end,
 * and the limit is the one that would have completed the most work per second in them. These steps
 * are only drawn, and not from the run's own random numbers. The search costs the draws of
 * PCS_LIMIT_SEARCH_STEPS steps, and its memory does not grow with the job.
 */
#ifndef PCS_RUN_RANK_LIMIT_SEARCH_H
#define PCS_RUN_RANK_LIMIT_SEARCH_H

#include <stdatomic.h>

#include "sim/scenario/scenario.h"

/** A trace supplies them from the steps after the run's last. */
constexpr uint32_t PCS_LIMIT_SEARCH_STEPS = 50;

struct pcs_limit_search;

/**
 * Draw the steps of the search. Blocks.
 *
 * @param scenario   as the ranks carry it out
 * @param slowdowns  of each rank's host
 * @param stop       ends the search once it is true; or NULL
 * @return the search, to free(); NULL if it was stopped or memory ran out
 */
struct pcs_limit_search *pcs_limit_search_create(const struct pcs_scenario *scenario,
                                                 const double *slowdowns, const atomic_bool *stop);

/** @return a rank's mean base work in these steps */
double pcs_limit_search_work_s(const struct pcs_limit_search *search);

/** @param overhead_s  what a step takes beyond its computing; a larger one never lowers the result
 *  @return the best limit */
double pcs_limit_search_best_s(const struct pcs_limit_search *search, double overhead_s);

#endif
