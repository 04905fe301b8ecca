/*
 * Finds costs that a run does not pay, and settings that a default or another key disables.
 */
#ifndef PCS_SCENARIO_IDLE_SETTINGS_H
#define PCS_SCENARIO_IDLE_SETTINGS_H

#include "sim/scenario/keys/key_verdicts.h"
#include "sim/scenario/scenario.h"

/** Add the verdicts on one run. @param is_real  real processes run, so no cost is simulated */
void pcs_idle_settings_judge(struct pcs_key_verdicts *verdicts, const struct pcs_scenario *scenario,
                             bool is_real);

#endif
