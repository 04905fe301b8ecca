/*
 * Rounds over groups: which ranks sum with each other in round r. Pure arithmetic.
 *
 * A round divides all ranks into groups of equal size. A run uses only a few such partitions, which
 * are numbered; partition 0 is the single group of all ranks. See docs/algorithms/groups.md.
 *
 * Rotating groups: S. Li et al., "Breaking (global) barriers in parallel stochastic optimization
 * with wait-avoiding group averaging", arXiv 2005.00124. Levels: PyTorch's
 * HierarchicalModelAverager.
 */
#ifndef PCOLL_GROUP_GROUPING_H
#define PCOLL_GROUP_GROUPING_H

#include <stdint.h>

#include "sim/pcoll/schedule/schedule.h"

#define PCOLL_LEVELS_MAX 8

/** Groups of `size` consecutive ranks sum in every `period`-th round. */
struct pcoll_level {
    uint32_t period;
    int size;
};

enum pcoll_grouping_kind {
    PCOLL_GROUPING_NONE,     /**< every round spans all ranks */
    PCOLL_GROUPING_ROTATING, /**< the ranks of a group differ in bits that rotate with the round */
    PCOLL_GROUPING_LEVELS,   /**< the level with the longest period that ends with the round */
    PCOLL_GROUPING_RING,     /**< each rank sums with both neighbours; see neighbours.h */
    PCOLL_GROUPING_SHIFTS,   /**< each rank sums with the rank 1, 2, 4, ... places before it */
};

struct pcoll_grouping {
    enum pcoll_grouping_kind kind;
    /** Except with levels, so many consecutive ranks act as one, and sum among themselves
     *  before they send to others. It divides the number of ranks; 0 is 1. */
    int node_ranks;
    /* Rotating groups. They and the run each have a power of two of such nodes. */
    int size;
    uint32_t global_period; /**< every so many rounds span all ranks; 0 = none do */
    /* Levels. Periods rise from 1; sizes divide the number of ranks, and the last equals it. */
    int levels_n;
    struct pcoll_level levels[PCOLL_LEVELS_MAX];
    int blocks; /**< Neighbours exchange so many parts of the vector, one after the other. */
};

/** @return whether each rank has its own neighbours. A partition is then a distance between them.
 */
static inline bool pcoll_grouping_has_neighbours(const struct pcoll_grouping *grouping)
{
    return grouping->kind == PCOLL_GROUPING_RING || grouping->kind == PCOLL_GROUPING_SHIFTS;
}

static inline int pcoll_grouping_node_ranks(const struct pcoll_grouping *grouping)
{
    return grouping->node_ranks > 1 ? grouping->node_ranks : 1;
}

/** The ranks of a group in ascending order: runs of `run` consecutive ranks, `stride` apart. */
struct pcoll_members {
    int size, first, run, stride;
};

/** @return the rank of member @p index, from 0 to size - 1 */
static inline int pcoll_member(const struct pcoll_members *members, int index)
{
    return members->first + index / members->run * members->stride + index % members->run;
}

/** @return the number of partitions, at least 1 */
int pcoll_partitions_n(const struct pcoll_grouping *grouping, int ranks);

/** @return the number of the partition that @p round uses */
int pcoll_partition_of(const struct pcoll_grouping *grouping, int ranks, uint32_t round);

/** @return the group of @p rank in @p round; not with neighbours */
struct pcoll_members pcoll_group_of(const struct pcoll_grouping *grouping, int ranks,
                                    uint32_t round, int rank);

/**
 * Build a schedule that runs inside the group of @p of->rank in @p partition. As with
 * pcoll_schedule_create(), all ranks in @p of and in the schedule are those of the whole run.
 *
 * Collective: no. Blocks: no. The caller owns *schedule: pcoll_schedule_destroy().
 */
enum pcoll_status pcoll_group_schedule_create(enum pcoll_schedule_kind kind,
                                              const struct pcoll_schedule_of *of,
                                              const struct pcoll_grouping *grouping, int partition,
                                              struct pcoll_schedule **schedule) PCOLL_MUST_CHECK;

#endif
