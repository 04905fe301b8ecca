#include "sim/pcoll/group/neighbours.h"

#include <stdlib.h>

#include "sim/pcoll/core/activation.h"
#include "sim/pcoll/schedule/algorithms.h"

int pcoll_neighbour_distances_n(const struct pcoll_grouping *grouping, int ranks)
{
    return grouping->kind == PCOLL_GROUPING_RING ? 1 : pcoll_distances_n(ranks);
}

int pcoll_neighbours_n(const struct pcoll_grouping *grouping)
{
    return grouping->kind == PCOLL_GROUPING_RING ? 2 : 1;
}

enum pcoll_status pcoll_neighbour_schedule_create(const struct pcoll_schedule_of *of,
                                                  const struct pcoll_grouping *grouping,
                                                  int exponent, struct pcoll_schedule **schedule)
{
    const int directions = pcoll_neighbours_n(grouping), legs_n = directions * grouping->blocks;
    struct pcoll_leg *legs = calloc((size_t)legs_n, sizeof *legs);

    if (!legs)
        return PCOLL_EMEMORY;
    for (int i = 0; i < legs_n; i++) {
        const int shift = i % directions == 0 ? 1 << exponent : of->ranks - (1 << exponent);
        const struct pcoll_span block = {i / directions, i / directions + 1};
        legs[i] = (struct pcoll_leg){.send_to = (of->rank + shift) % of->ranks,
                                     .receive_from = (of->rank + of->ranks - shift) % of->ranks,
                                     .send = block,
                                     .receive = block,
                                     .op = PCOLL_REDUCE};
    }
    const enum pcoll_status status =
        pcoll_schedule_of_legs(of, legs, legs_n, grouping->blocks, schedule);
    free(legs);
    if (status == PCOLL_OK)
        (*schedule)->sums_own_twice = grouping->kind == PCOLL_GROUPING_RING;
    return status;
}
