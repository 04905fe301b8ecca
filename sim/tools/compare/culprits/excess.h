/*
 * Finds the ranks and nodes that are slower than chance explains. The time by which each rank
 * exceeds the medians of the steps is summed over blocks of steps. Among equal ranks, any rank
 * could have had any other rank's sum of a block, which defines chance.
 */
#ifndef PCS_COMPARE_CULPRITS_EXCESS_H
#define PCS_COMPARE_CULPRITS_EXCESS_H

#include <stddef.h>

/** If the size of a node is unknown, it is taken to be one of these. */
#define PCS_NODE_RANKS_USUAL 8
#define PCS_NODE_RANKS_SMALL 4

/** Borrowed compute times, at [step * ranks + rank]. */
struct pcs_step_times {
    const double *at;
    size_t ranks, steps;
};

enum pcs_excess_kind {
    PCS_EXCESS_WHOLE,
    PCS_EXCESS_CAPPED, /**< limited in each step, so that long pauses do not hide a slow rank */
    PCS_EXCESS_KINDS
};

/** A unit is a rank, or several consecutive ranks of which it has the mean. */
struct pcs_excess {
    size_t units, blocks, block_steps;
    double *sums_s; /**< [block * units + unit]; owned */
};

void pcs_excess_init(struct pcs_excess tables[PCS_EXCESS_KINDS],
                     const struct pcs_step_times *times);
void pcs_excess_fini(struct pcs_excess (*tables)[PCS_EXCESS_KINDS]);

double pcs_excess_total_s(const struct pcs_excess *table, size_t unit);

/**
 * @param node_ranks  consecutive ranks that share a node; 0 if that is unknown
 * @param surplus_s   [ranks], zeroed: a suspect gets the time by which its excess is above the
 *                    usual one. The ranks of a suspected node get the same value.
 */
void pcs_excess_find_suspects(const struct pcs_step_times *times, size_t node_ranks,
                              double *surplus_s);

#endif
