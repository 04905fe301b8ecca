/*
 * One round of the recurrence: start, take, reduce, return.
 */
#ifndef PCS_RUN_ROUNDS_ROUND_H
#define PCS_RUN_ROUNDS_ROUND_H

#include "sim/run/rounds/state.h"

/** Run the next round. */
void pcs_rounds_advance(struct pcs_rounds_state *state);

/** After the last step's round, let late ranks finish their steps, and run any closing round. */
void pcs_rounds_finish(struct pcs_rounds_state *state);

#endif
