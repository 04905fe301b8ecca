/*
 * Which ranks or GPUs share a node, for the delay model `shared` with `ranks: node`.
 */
#ifndef PCS_SCENARIO_DRAWN_NODES_H
#define PCS_SCENARIO_DRAWN_NODES_H

#include "sim/scenario/scenario.h"

/**
 * Fill the scenario's drawn_nodes if its workload needs them. Nodes are numbered in the order of
 * their first ranks, so the draws do not depend on where in the network the nodes are. Blocks.
 *
 * @return 0, or -1 with @p error
 */
int pcs_drawn_nodes_find(struct pcs_scenario *scenario, struct pcs_error *error);

#endif
