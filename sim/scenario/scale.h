/*
 * How platform.scale rounds the counts of a gradient.
 */
#ifndef PCS_SCENARIO_SCALE_H
#define PCS_SCENARIO_SCALE_H

#include "sim/scenario/keys/key.h"
#include "sim/scenario/scenario.h"

/** @return the bytes that are simulated in place of those of @p collective; @p scale >= 1 */
uint64_t pcs_scaled_bytes(const struct pcs_collective_spec *collective, int scale);

/** @return whether @p scale keeps the number of elements, and a sparse kind's k, within 5 % */
bool pcs_scale_keeps_counts(const struct pcs_scenario *scenario, int scale);

/** @return "platform.scale" with the reason in @p why if the scenario's own does not, or NULL */
const char *pcs_scale_find_misfit(const struct pcs_scenario *scenario, struct pcs_phrase *why);

#endif
