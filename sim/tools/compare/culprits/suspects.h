/*
 * The ranks and nodes that are slower than chance explains.
 */
#ifndef PCS_COMPARE_CULPRITS_SUSPECTS_H
#define PCS_COMPARE_CULPRITS_SUSPECTS_H

#include "sim/tools/compare/culprits/excess.h"

/** If the size of a node is unknown, it is taken to be one of these. */
#define PCS_NODE_RANKS_USUAL 8
#define PCS_NODE_RANKS_SMALL 4

/**
 * @param node_ranks  consecutive ranks that share a node; 0 if that is unknown
 * @param surplus_s   [ranks], zeroed: a suspect gets the time by which its excess is above the
 *                    usual one. The ranks of a suspected node get the same value.
 * @return 0, or -1 when there is no memory
 */
int pcs_excess_find_suspects(const struct pcs_step_times *times, size_t node_ranks,
                             double *surplus_s);

#endif
