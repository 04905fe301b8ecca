#include "sim/scenario/network/gpu_traffic.h"

#include "platforms/host_map.h"
#include "sim/scenario/drawn_nodes.h"

static_assert(PCS_GPU_PARTITIONS_MAX >= PCOLL_LEVELS_MAX, "Each level is a partition.");

/* Single GPUs send to each other, wherever they are. */
static constexpr struct pcs_gpu_partition BETWEEN_GPUS = {.traffic = PCS_TRAFFIC_OTHER,
                                                          .is_direct = true};

/** @param nodes  of a group; 0 stands for all */
static struct pcs_gpu_partition allreduce_of(const struct pcs_scenario *s, int nodes)
{
    const bool has_two_levels =
        pcs_kind_has_engine(s->collective.kind) && !pcs_is_sparse(s) && pcs_schedule_uses_nodes(s);

    return (struct pcs_gpu_partition){
        .traffic = has_two_levels ? PCS_TRAFFIC_TWO_LEVELS : PCS_TRAFFIC_ALL_RANKS, .nodes = nodes};
}

/* Partition 0 has all ranks, and the others the levels from the top down. */
static void describe_levels(const struct pcs_scenario *s, struct pcs_platform_spec *platform)
{
    const struct pcs_levels *levels = &s->collective.levels;
    const int node = pcs_gpu_node_ranks(s);

    platform->last_partition = levels->n - 1;
    for (int i = 1; i < levels->n; i++) {
        const int size = levels->at[levels->n - 1 - i].size;
        platform->partitions[i] =
            size > node && size % node == 0 ? allreduce_of(s, size / node) : BETWEEN_GPUS;
    }
}

/* Each GPU exchanges its shard with the other nodes of its group. */
static void describe_rotation(const struct pcs_scenario *s, struct pcs_platform_spec *platform)
{
    const struct pcs_collective_spec *c = &s->collective;
    const int nodes = c->group / c->node_ranks;
    struct pcs_gpu_partition groups = c->node_ranks > 1 ? allreduce_of(s, nodes) : BETWEEN_GPUS;

    if (c->group == s->ranks && nodes != 2) /* Every round is an ordinary allreduce. */
        return;
    groups.is_direct = true;
    platform->last_partition = c->group < s->ranks && c->sync_period > 0;
    platform->partitions[platform->last_partition] = groups;
}

static void describe_partitions(const struct pcs_scenario *s, struct pcs_platform_spec *platform)
{
    const struct pcs_collective_spec *c = &s->collective;
    const bool has_neighbours = pcs_kind_has_neighbours(c->kind);

    if (has_neighbours && c->node_ranks > 1 && !c->has_ring)
        platform->partitions[0] = (struct pcs_gpu_partition){
            .traffic = PCS_TRAFFIC_TWO_LEVELS, .nodes = 2, .is_direct = true};
    else if (has_neighbours || pcs_kind_has_servers(c->kind))
        platform->partitions[0] = BETWEEN_GPUS;
    else
        platform->partitions[0] = allreduce_of(s, 0);
    if (pcs_kind_rotates_groups(c->kind))
        describe_rotation(s, platform);
    else if (c->levels.n > 1)
        describe_levels(s, platform);
}

int pcs_gpu_traffic_find(struct pcs_scenario *s, struct pcs_error *error)
{
    if (s->platform.model != PCS_PLATFORM_GPUS)
        return 0;
    describe_partitions(s, &s->platform);
    if (s->placement != PCS_PLACEMENT_FILE)
        return 0;
    const struct pcs_platform_spec spec = pcs_replica_platform(s);
    struct pcs_host_map map;
    const int rc = pcs_host_map_make(&spec, s->placement, s->ranks, &map, error);
    for (int i = 0; map.is_irregular && i <= s->platform.last_partition; i++)
        s->platform.partitions[i].traffic = PCS_TRAFFIC_OTHER;
    pcs_host_map_fini(&map);
    return rc;
}

bool pcs_gpu_traffic_is_single_ring(const struct pcs_scenario *s)
{
    const struct pcs_platform_spec spec = pcs_replica_platform(s);
    struct pcs_host_map map;
    struct pcs_error ignored;

    if (spec.model != PCS_PLATFORM_GPUS || s->collective.schedule != PCS_SCHEDULE_RING)
        return false;
    const bool is_ring = pcs_host_map_make(&spec, s->placement, s->ranks, &map, &ignored) == 0 &&
                         map.hosts_n > 1 && map.most_ranks > 1;
    pcs_host_map_fini(&map);
    return is_ring;
}
