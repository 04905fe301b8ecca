#include "sim/pcoll/group/neighbours.h"

#include <stdlib.h>
#include <string.h>

#include "sim/pcoll/core/activation.h"
#include "sim/pcoll/schedule/algorithms.h"
#include "sim/pcoll/schedule/halving.h"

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
    const int directions = pcoll_neighbours_n(grouping), between_n = directions * grouping->blocks;
    const int node = pcoll_grouping_node_ranks(grouping), distance = node << exponent;
    struct pcoll_leg *legs =
        calloc((size_t)between_n + (node > 1 ? PCOLL_LEGS_MAX : 0), sizeof *legs);
    struct pcoll_way way = {.legs = legs, .held = {0, node * grouping->blocks}};

    if (!legs)
        return PCOLL_EMEMORY;
    /* Each rank of a node exchanges one part of the node's sum. */
    pcoll_halve_with_ring(
        &(struct pcoll_group){of->rank - of->rank % node, 1, node, of->rank % node}, &way);
    struct pcoll_leg *between = legs + way.legs_n;
    pcoll_turn_round(&way);
    memmove(between + between_n, between, (size_t)way.legs_n / 2 * sizeof *legs);
    for (int i = 0; i < between_n; i++) {
        const int shift = i % directions == 0 ? distance : of->ranks - distance;
        const int first = way.held.first + i / directions;
        between[i] = (struct pcoll_leg){.send_to = (of->rank + shift) % of->ranks,
                                        .receive_from = (of->rank + of->ranks - shift) % of->ranks,
                                        .send = {first, first + 1},
                                        .receive = {first, first + 1},
                                        .op = PCOLL_REDUCE};
    }
    const enum pcoll_status status =
        pcoll_schedule_of_legs(of, legs, way.legs_n + between_n, node * grouping->blocks, schedule);
    free(legs);
    if (status == PCOLL_OK)
        (*schedule)->twice_n = grouping->kind == PCOLL_GROUPING_RING ? (uint32_t)node : 0;
    return status;
}
