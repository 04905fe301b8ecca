/*
 * The level of a step: the time that all measured ranks have in common in it.
 *
 * A stall only adds time, so each half of the ranks gives an estimate from its fastest ranks. What
 * the two estimates share beyond chance is common, and the rest is the ranks' own. Halves are
 * compared instead of ranks, because the ranks of one node may stall together.
 *
 * The cost is linear in the number of times.
 */
#ifndef PCS_WORKLOADS_LEVELS_H
#define PCS_WORKLOADS_LEVELS_H

#include <stddef.h>
#include <stdint.h>

/** Group 0 holds the ordinary steps, and the last one those in busy spells (workloads/spells.h).
 *  Each other one holds pauses of all ranks, whose levels lie within a factor of 2. */
constexpr int PCS_STEP_GROUPS = 33;

/**
 * If the ranks have nothing in common, all steps are ordinary and have the same level.
 *
 * @param times_s   [step * ranks + rank]
 * @param levels_s  [steps], receives the levels
 * @param groups    [steps], receives the groups
 * @return 0, or -1 when there is no memory
 */
int pcs_levels_find(const double *times_s, size_t ranks, size_t steps, double *levels_s,
                    uint8_t *groups);

#endif
