/*
 * The round-level model as a machine of pcs_simulate_on().
 */
#ifndef PCS_RUN_ROUNDS_MACHINE_H
#define PCS_RUN_ROUNDS_MACHINE_H

#include "sim/run/rounds/rounds.h"

/** Draw the work, calibrate and simulate a scenario that the model covers. */
enum pcs_status pcs_rounds_machine_simulate(const struct pcs_scenario *scenario,
                                            struct pcs_recorder *recorder, struct pcs_error *error);

#endif
