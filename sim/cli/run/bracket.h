/*
 * `pcollsim run --bracket`: what a scenario's figures are between.
 */
#ifndef PCS_CLI_BRACKET_H
#define PCS_CLI_BRACKET_H

#include <stdbool.h>

#include "sim/scenario/scenario.h"

/** Simulate a scenario on both renderings of aries and print their figures side by side. Blocks.
 *  @return an exit code, after a message */
int pcs_bracket_run(const struct pcs_scenario *scenario, bool is_quiet);

#endif
