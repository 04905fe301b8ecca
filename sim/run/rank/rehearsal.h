/*
 * The best compute limit depends on what a step takes beyond its computing, which only a machine
 * can tell. A run that searches for its limit therefore follows a rehearsal of one round, in which
 * all ranks compute equally long. Nothing of it enters the run's rows, figures or clock.
 */
#ifndef PCS_RUN_RANK_REHEARSAL_H
#define PCS_RUN_RANK_REHEARSAL_H

#include "sim/run/rank/limit_search.h"
#include "sim/run/rank/simulation.h"

struct pcs_rehearsal {
    struct pcs_simulation *simulation; /**< for the machine to run and finish like any other */
    struct pcs_scenario scenario;      /**< shares what it points to with the run's */
    struct pcs_recorder recorder;
    struct pcs_limit_search *search;
};

/** Draw the steps of the search, and set the simulation's `rehearsal`, also after a failure.
 *  Blocks. */
enum pcs_status pcs_rehearsal_prepare(struct pcs_simulation *simulation, struct pcs_error *error);

/** After the rehearsal has been finished, replace it with the simulation's `limit`. */
enum pcs_status pcs_rehearsal_conclude(struct pcs_simulation *simulation, struct pcs_error *error);

/** NULL is allowed. */
void pcs_rehearsal_destroy(struct pcs_rehearsal *rehearsal);

#endif
