/*
 * Which ranks or GPUs share a node. That matters to the delay model `shared` with `ranks: node`,
 * and to the schedules two-level and mixed-radix.
 */
#ifndef PCS_SCENARIO_DRAWN_NODES_H
#define PCS_SCENARIO_DRAWN_NODES_H

#include "sim/scenario/scenario.h"

/**
 * Set the scenario's drawn_nodes if its workload needs them, and has_unseen_nodes. Nodes are
 * numbered in the order of their first ranks, so the draws do not depend on where in the network
 * the nodes are. Blocks.
 *
 * @return 0, or -1 with @p error
 */
int pcs_drawn_nodes_find(struct pcs_scenario *scenario, struct pcs_error *error);

/** @return whether the scenario's schedule is built around nodes of platform.ranks_per_node ranks
 */
bool pcs_schedule_uses_nodes(const struct pcs_scenario *scenario);

#endif
