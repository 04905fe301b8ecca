/*
 * Which times a rank draws after it has skipped steps: those of its step, or its next ones.
 */
#ifndef PCS_SCENARIO_SKIPPED_TIMES_H
#define PCS_SCENARIO_SKIPPED_TIMES_H

#include "sim/scenario/scenario.h"

/** @return whether a skipped step uses up its times. Every machine must follow this. */
bool pcs_skips_times(const struct pcs_scenario *scenario);

/** @return whether, without workload.skip_times, a rank would meet the times of earlier steps */
bool pcs_may_fall_behind_times(const struct pcs_scenario *scenario);

#endif
