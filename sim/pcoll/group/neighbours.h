/*
 * Rounds in which each rank sums with its own neighbours, so that the ranks form no groups.
 *
 * The ring is that of D-PSGD (X. Lian et al., arXiv 1705.09056). The shifts are the directed
 * exponential graph of SGP (M. Assran et al., arXiv 1811.10792), with one peer in each round.
 */
#ifndef PCOLL_GROUP_NEIGHBOURS_H
#define PCOLL_GROUP_NEIGHBOURS_H

#include "sim/pcoll/group/grouping.h"

/** @return the number of different distances that the rounds use in turn: 1, 2, 4, ... */
int pcoll_neighbour_distances_n(const struct pcoll_grouping *grouping, int ranks);

/** @return to how many ranks each rank sends its vector in a round */
int pcoll_neighbours_n(const struct pcoll_grouping *grouping);

/**
 * Build the schedule for the distance 2^@p exponent. On the ring, the second message of a block
 * carries the sum of the first exchange, so the result contains the rank's own vector twice.
 *
 * Collective: no. Blocks: no. The caller owns *schedule: pcoll_schedule_destroy().
 */
enum pcoll_status
pcoll_neighbour_schedule_create(const struct pcoll_schedule_of *of,
                                const struct pcoll_grouping *grouping, int exponent,
                                struct pcoll_schedule **schedule) PCOLL_MUST_CHECK;

#endif
