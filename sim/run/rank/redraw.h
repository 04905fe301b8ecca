/*
 * Questions about a finished run that are answered by drawing its times again, without a machine.
 */
#ifndef PCS_RUN_RANK_REDRAW_H
#define PCS_RUN_RANK_REDRAW_H

#include "sim/run/results/recorder.h"
#include "sim/scenario/scenario.h"

/**
 * Find the share of the parts that the compute limit dropped after another warm-up.
 *
 * @param steps    that the run made
 * @param dropped  the share after the scenario's own warm-up, which the draws must reproduce
 * @param first    the first step that had the limit; 0 unless an earlier release stored the run
 * @return NAN if they do not, as when they depend on the time, if they leave the answer open, or if
 *         memory ran out
 */
double pcs_redraw_dropped(const struct pcs_scenario *scenario, uint32_t steps, double dropped,
                          uint32_t first, uint32_t warmup);

/**
 * Set the sign `lasting_part` of a recorder whose figures are known, if the run ends with a rank
 * that is far behind.
 *
 * @return 0, or -1 when out of memory
 */
int pcs_redraw_straggler(const struct pcs_scenario *scenario, struct pcs_recorder *recorder);

#endif
