/*
 * The time by which each rank exceeds the medians of the steps, summed over blocks of steps. Among
 * equal ranks, any rank could have had any other rank's sum of a block, which defines chance.
 */
#ifndef PCS_COMPARE_CULPRITS_EXCESS_H
#define PCS_COMPARE_CULPRITS_EXCESS_H

#include <stddef.h>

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

/** @return 0, or -1 when there is no memory; in both cases all tables must be released */
int pcs_excess_init(struct pcs_excess tables[PCS_EXCESS_KINDS], const struct pcs_step_times *times);

/** Make a table whose units have @p size ranks each. @return as pcs_excess_init() */
int pcs_excess_init_units(struct pcs_excess *units, const struct pcs_excess *ranks, size_t size);

/** Join each two blocks into one. */
void pcs_excess_double_blocks(struct pcs_excess *table);

void pcs_excess_fini(struct pcs_excess *table);

double pcs_excess_total_s(const struct pcs_excess *table, size_t unit);

/** @return a total that any of equal units exceeds with a probability of at most @p chance */
double pcs_excess_bound_s(const struct pcs_excess *table, double chance);

#endif
