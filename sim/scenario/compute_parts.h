/*
 * The parts in which a step's work is drawn. A step of more parts varies less, so kinds can be
 * compared only if they have the same.
 */
#ifndef PCS_SCENARIO_COMPUTE_PARTS_H
#define PCS_SCENARIO_COMPUTE_PARTS_H

#include "sim/scenario/scenario.h"

#define PCS_COMPUTE_PARTS_KEY "workload.compute_parts"

/** @return of how many independent draws the compute time of a step is the mean */
uint32_t pcs_compute_draws(const struct pcs_scenario *scenario);

/** Give a scenario without parts the @p parts of a rival, unless that would change no draw.
 *  @return whether it took them */
bool pcs_compute_parts_adopt(struct pcs_scenario *scenario, uint32_t parts);

#endif
