/*
 * Reduce-scatter among a group of ranks, nearest first, and the allgather that takes it back.
 *
 * What a rank holds is a span of blocks, of which each leg leaves it a part. The way back is the
 * legs from the last to the first, each turned round, so that groups can be put one after the
 * other: inside each node, then between nodes. Each block is summed at one rank and then copied:
 * all ranks end with the same bits.
 */
#ifndef PCOLL_SCHEDULE_HALVING_H
#define PCOLL_SCHEDULE_HALVING_H

#include "sim/pcoll/schedule/schedule.h"

/** Ranks first, first + stride, ...; this one is number @p me of @p n >= 1. */
struct pcoll_group {
    int first, stride, n, me;
};

/** Legs so far, and what this rank holds after them. */
struct pcoll_way {
    struct pcoll_leg *legs;
    int legs_n;
    struct pcoll_span held;
};

/** Add one exchange with @p partner, which leaves this rank one half of what it holds. */
void pcoll_halve(struct pcoll_way *way, int partner, bool keeps_lower);

/** By halving, the ranks beyond a power of two folded (fold.h). Cuts what is held into that power.
 */
void pcoll_halve_with_fold(const struct pcoll_group *group, struct pcoll_way *way);

/** By halving as often as n is even, then around a ring of what is left. Cuts it into n. */
void pcoll_halve_with_ring(const struct pcoll_group *group, struct pcoll_way *way);

/** Add the way back. */
void pcoll_turn_round(struct pcoll_way *way);

#endif
