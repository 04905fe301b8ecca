/*
 * The barriers of `barrier_steps`. They take no time beyond the wait for the last rank.
 */
#ifndef PCS_RUN_ROUNDS_BARRIERS_H
#define PCS_RUN_ROUNDS_BARRIERS_H

#include "sim/run/rounds/state.h"

/** Delay the calls for the next round by the barriers in the steps that lead up to it. */
void pcs_rounds_pass_barriers(struct pcs_rounds_state *m);

#endif
