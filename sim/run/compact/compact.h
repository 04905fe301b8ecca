/*
 * Compact ranks: the commonest jobs on the built-in machine, without stacks, engines or inboxes.
 */
#ifndef PCS_RUN_COMPACT_H
#define PCS_RUN_COMPACT_H

#include "sim/machine/built_in.h"
#include "sim/run/rank/simulation.h"

bool pcs_compact_covers(const struct pcs_scenario *scenario);

/** pcs_built_in_run() with pcs_simulation_rank() on every rank, and with the same events. */
int pcs_compact_run(struct pcs_simulation *simulation, const struct pcs_built_in *settings,
                    char *error, size_t error_size);

#endif
