/*
 * Those who build the schedules.
 */
#ifndef PCOLL_SCHEDULE_ALGORITHMS_H
#define PCOLL_SCHEDULE_ALGORITHMS_H

#include "sim/pcoll/schedule/schedule.h"

/* Elements of a ring's blocks. 256 KiB, for elements of 4 bytes, take as long on a link of 50 GB/s
   as a small message takes from node to node. */
#define PCOLL_RING_ELEMENTS_MIN 65536

/** Write the legs, at most PCOLL_LEGS_MAX; @return their number; that of blocks to *blocks. */
typedef int pcoll_schedule_builder(const struct pcoll_schedule_of *of, struct pcoll_leg *legs,
                                   int *blocks);

#define PCOLL_SCHEDULE_BUILDER(id, builder, name, summary) pcoll_##builder##_build,
pcoll_schedule_builder PCOLL_SCHEDULES(PCOLL_SCHEDULE_BUILDER) pcoll_allgather_build;

/** @return the block that a rank brings to the allgather */
int pcoll_allgather_block(const struct pcoll_schedule_of *of);
#undef PCOLL_SCHEDULE_BUILDER

/** @return whether Swing reaches some ranks twice: their number is even, but no power of two */
bool pcoll_swing_skips_blocks(int ranks);

/** Make the schedule of @p of->rank from a copy of its legs, as a builder writes them. */
enum pcoll_status pcoll_schedule_of_legs(const struct pcoll_schedule_of *of,
                                         const struct pcoll_leg *legs, int legs_n, int blocks,
                                         struct pcoll_schedule **schedule) PCOLL_MUST_CHECK;

/** Cut a vector of @p count elements into the blocks of @p schedule. */
void pcoll_schedule_set_count(struct pcoll_schedule *schedule, size_t count);

#endif
