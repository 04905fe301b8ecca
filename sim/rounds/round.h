/*
 * One round of the recurrence: start, take, reduce, return.
 */
#ifndef PCS_ROUNDS_ROUND_H
#define PCS_ROUNDS_ROUND_H

#include "sim/rounds/state.h"

/** Run the next round. */
void pcs_rounds_advance(struct pcs_rounds_state *state);

/** After the last round, let late ranks finish their steps, whose gradients no round takes. */
void pcs_rounds_drain(struct pcs_rounds_state *state);

#endif
