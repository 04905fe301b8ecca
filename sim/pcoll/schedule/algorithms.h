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

pcoll_schedule_builder pcoll_recursive_doubling_build, pcoll_ring_build, pcoll_rabenseifner_build,
    pcoll_two_level_build, pcoll_mixed_radix_build, pcoll_allgather_build;

#endif
