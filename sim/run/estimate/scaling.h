/*
 * The values of platform.scale that can be advised for a scenario.
 */
#ifndef PCS_RUN_ESTIMATE_SCALING_H
#define PCS_RUN_ESTIMATE_SCALING_H

#include "sim/scenario/scenario.h"

constexpr int PCS_SCALE_MAX = 4096;

/** @return whether @p scale, from 2 to PCS_SCALE_MAX, is accepted and hardly changes the result */
bool pcs_estimate_may_advise_scale(const struct pcs_scenario *scenario, int scale);

#endif
