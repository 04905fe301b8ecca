/*
 * The rows of steps.csv and rounds.csv for a run of the recurrence. The model sends no messages,
 * so the traffic columns are unknown.
 */
#ifndef PCS_RUN_ROUNDS_ROWS_H
#define PCS_RUN_ROUNDS_ROWS_H

#include "sim/run/rounds/state.h"

/**
 * Report the steps of a call that has returned, and the steps that the rank skips after it.
 *
 * @param taken  the round that took the gradient, PCS_TAKEN_LOST or PCS_TAKEN_LEFT_OVER
 */
void pcs_rounds_report_call(struct pcs_rounds_state *state, int rank, int64_t taken,
                            double return_s);

/** Report the round that has just ended; @p row has its index, initiator, start and
 *  participants. */
void pcs_rounds_report_round(struct pcs_rounds_state *state, struct pcs_round_row row);

#endif
