/*
 * The values of platform.scale that can be advised for a scenario.
 */
#ifndef PCS_RUN_ESTIMATE_SCALING_H
#define PCS_RUN_ESTIMATE_SCALING_H

#include "sim/scenario/scenario.h"

/** @return the largest scale that is accepted and hardly changes the result; at least 1 */
int pcs_estimate_scale_max(const struct pcs_scenario *scenario);

#endif
