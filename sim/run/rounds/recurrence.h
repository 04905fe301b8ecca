/*
 * A whole run of the round-level model.
 */
#ifndef PCS_RUN_ROUNDS_RECURRENCE_H
#define PCS_RUN_ROUNDS_RECURRENCE_H

#include "sim/run/rounds/calibration.h"

/** pcs_rounds_simulate() at any pace. */
enum pcs_status pcs_recurrence_run(const struct pcs_rounds_run *run, enum pcs_pace pace,
                                   struct pcs_rounds_totals *totals, struct pcs_error *error);

#endif
