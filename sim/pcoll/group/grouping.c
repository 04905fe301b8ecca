#include "sim/pcoll/group/grouping.h"

#include "sim/pcoll/group/neighbours.h"

static int bits_of(int power_of_two)
{
    return __builtin_ctz((unsigned)power_of_two);
}

/* @return the number of rounds after which rotating groups repeat; 0 if a group has all ranks */
static int rotations_n(int size, int ranks)
{
    if (size == ranks)
        return 0;
    int n = 1;
    while (n * bits_of(size) % bits_of(ranks) != 0)
        n++;
    return n;
}

int pcoll_partitions_n(const struct pcoll_grouping *grouping, int ranks)
{
    const int node = pcoll_grouping_node_ranks(grouping);
    if (pcoll_grouping_has_neighbours(grouping))
        return pcoll_neighbour_distances_n(grouping, ranks / node);
    if (grouping->kind == PCOLL_GROUPING_ROTATING)
        return 1 + rotations_n(grouping->size / node, ranks / node);
    return grouping->kind == PCOLL_GROUPING_LEVELS ? grouping->levels_n : 1;
}

static const struct pcoll_level *level_of(const struct pcoll_grouping *grouping, int partition)
{
    return &grouping->levels[grouping->levels_n - 1 - partition];
}

int pcoll_partition_of(const struct pcoll_grouping *grouping, int ranks, uint32_t round)
{
    const int last = pcoll_partitions_n(grouping, ranks) - 1;
    if (pcoll_grouping_has_neighbours(grouping))
        return (int)(round % (uint32_t)(last + 1));
    if (grouping->kind == PCOLL_GROUPING_ROTATING && last > 0) {
        const uint32_t period = grouping->global_period;
        return period > 0 && (round + 1) % period == 0 ? 0 : 1 + (int)(round % (uint32_t)last);
    }
    int partition = 0;
    while (partition < last && (round + 1) % level_of(grouping, partition)->period != 0)
        partition++;
    return partition;
}

/* The members differ in log2(size) adjacent bits, which wrap around from the highest to bit 0. */
static struct pcoll_members rotating_group(int size, int ranks, int rotation, int rank)
{
    const int stride = 1 << (rotation * bits_of(size) % bits_of(ranks));
    const int runs_n = size < ranks / stride ? size : ranks / stride;
    const int run = size / runs_n;
    const int varying_bits = (runs_n - 1) * stride + run - 1;
    return (struct pcoll_members){
        .size = size, .first = rank & ~varying_bits, .run = run, .stride = stride};
}

static struct pcoll_members group_in(const struct pcoll_grouping *grouping, int ranks,
                                     int partition, int rank)
{
    if (partition > 0 && grouping->kind == PCOLL_GROUPING_ROTATING) {
        const int node = pcoll_grouping_node_ranks(grouping);
        const struct pcoll_members nodes =
            rotating_group(grouping->size / node, ranks / node, partition - 1, rank / node);
        return (struct pcoll_members){.size = nodes.size * node,
                                      .first = nodes.first * node,
                                      .run = nodes.run * node,
                                      .stride = nodes.stride * node};
    }
    const int size = partition > 0 ? level_of(grouping, partition)->size : ranks;
    return (struct pcoll_members){.size = size, .first = rank - rank % size, .run = 1, .stride = 1};
}

struct pcoll_members pcoll_group_of(const struct pcoll_grouping *grouping, int ranks,
                                    uint32_t round, int rank)
{
    return group_in(grouping, ranks, pcoll_partition_of(grouping, ranks, round), rank);
}

/* @return how many members are on the node of the first one; 0 if the nodes are not known */
static int members_per_node(const struct pcoll_members *members, int node_ranks)
{
    int n = 0;
    while (node_ranks > 0 && n < members->size &&
           pcoll_member(members, n) / node_ranks == members->first / node_ranks)
        n++;
    return n;
}

static void index_to_rank(const struct pcoll_members *members, int *peer)
{
    if (*peer != PCOLL_NOBODY)
        *peer = pcoll_member(members, *peer);
}

enum pcoll_status pcoll_group_schedule_create(enum pcoll_schedule_kind kind,
                                              const struct pcoll_schedule_of *of,
                                              const struct pcoll_grouping *grouping, int partition,
                                              struct pcoll_schedule **schedule)
{
    if (pcoll_grouping_has_neighbours(grouping))
        return pcoll_neighbour_schedule_create(of, grouping, partition, schedule);
    if (partition == 0)
        return pcoll_schedule_create(kind, of, schedule);
    const struct pcoll_members members = group_in(grouping, of->ranks, partition, of->rank);
    const int offset = of->rank - members.first;
    struct pcoll_schedule_of inside = *of;
    inside.rank = offset / members.stride * members.run + offset % members.stride;
    inside.ranks = members.size;
    inside.node_ranks = members_per_node(&members, of->node_ranks);
    const enum pcoll_status status = pcoll_schedule_create(kind, &inside, schedule);
    if (status != PCOLL_OK)
        return status;

    struct pcoll_schedule *built = *schedule;
    built->rank = of->rank;
    built->ranks = of->ranks;
    for (int i = 0; i < built->legs_n; i++) {
        index_to_rank(&members, &built->legs[i].send_to);
        index_to_rank(&members, &built->legs[i].receive_from);
    }
    for (int i = 0; i < built->channels_n; i++)
        index_to_rank(&members, &built->senders[i]);
    return PCOLL_OK;
}
