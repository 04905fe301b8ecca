#include "sim/scenario/network/gpu_traffic.h"

#include <sys/param.h>

#include "platforms/host_map.h"
#include "sim/scenario/drawn_nodes.h"

static enum pcs_gpu_traffic traffic_in_order(const struct pcs_scenario *s)
{
    const struct pcs_collective_spec *c = &s->collective;

    if (c->node_ranks > 1 && pcs_kind_has_neighbours(c->kind) && !c->has_ring)
        return PCS_TRAFFIC_TWO_LEVELS;
    if (pcs_kind_has_servers(c->kind) || pcs_kind_has_neighbours(c->kind) || c->levels.n > 1 ||
        (c->group > 0 && c->group < s->ranks && c->node_ranks == 1))
        return PCS_TRAFFIC_OTHER;
    return pcs_kind_has_engine(c->kind) && !pcs_is_sparse(s) && pcs_schedule_uses_nodes(s)
               ? PCS_TRAFFIC_TWO_LEVELS
               : PCS_TRAFFIC_ALL_RANKS;
}

int pcs_gpu_traffic_find(struct pcs_scenario *s, struct pcs_error *error)
{
    if (s->platform.model != PCS_PLATFORM_GPUS)
        return 0;
    s->platform.traffic = traffic_in_order(s);
    if (s->collective.node_ranks > 1)
        s->platform.group_nodes = MAX(s->collective.group / s->collective.node_ranks, 2);
    if (s->placement != PCS_PLACEMENT_FILE)
        return 0;
    const struct pcs_platform_spec spec = pcs_replica_platform(s);
    struct pcs_host_map map;
    const int rc = pcs_host_map_make(&spec, s->placement, s->ranks, &map, error);
    if (map.is_irregular)
        s->platform.traffic = PCS_TRAFFIC_OTHER;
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
