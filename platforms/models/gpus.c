/*
 * Clusters of nodes with several GPUs: fast links inside a node, and rails between nodes. A rank is
 * a GPU.
 *
 * Each GPU has a port inside its node and a NIC. NICs of equal number hang on one leaf switch as
 * far as its ports go; between leaves of a rail there is what the taper leaves of their bandwidth.
 * A message to another rail moves to the right GPU inside its node first, as NCCL does it, which is
 * not charged.
 *
 * Times by size are the spec's, for each class of way. Two things are worked out from the number of
 * nodes in a round's groups, both for messages at full rate, those of the last line
 * (docs/reference/platforms.md):
 *  - The data of an allreduce moves inside and between nodes at the same time. The class that is
 *    done earlier hides behind the other, but for a sixteenth. That time is deducted from the
 *    ports, so NICs and uplinks keep their rate. Only a two-level allreduce may hide its NICs,
 *    because its load on them is known.
 *  - Between nodes it goes around a ring of all GPUs, from `ring_nodes` nodes on, which takes more
 *    bytes than the schedule sends. That does not hold for direct exchanges, such as gossip's.
 */
#include "platforms/model.h"

/** Nodes of a group: leaf switches of 64 ports, half of them down. */
#define LEAF_NODES 32

/** What is left of data that moves behind other data. */
#define HIDDEN (1.0 / 16)

/** By this factor, folding some nodes into the others can raise the load on a NIC. */
#define FOLDED_LOAD 1.5

enum { PORTS, NICS, RAILS };

static double mb_per_s(const struct pcs_times *times)
{
    return times->lines[times->n - 1].bytes_per_s / 1e6;
}

/** A rate outside this range is almost certainly a wrong unit. */
static int check_rate(const char *key, const struct pcs_times *times, struct pcs_error *error)
{
    const double bytes_per_s = times->lines[times->n - 1].bytes_per_s;

    return bytes_per_s >= PCS_GPUS_BYTES_PER_S_MIN && bytes_per_s <= PCS_GPUS_BYTES_PER_S_MAX
               ? 0
               : pcs_error_about(error, key, "%g GB/s in the last line; expected 0.001 to 2000",
                                 bytes_per_s / 1e9);
}

static int check(const struct pcs_layout *layout, struct pcs_error *error)
{
    const struct pcs_platform_spec *spec = &layout->spec;
    const char *missing = spec->gpus < 1        ? "gpus"
                          : spec->inside.n < 1  ? "inside"
                          : spec->between.n < 1 ? "between"
                                                : NULL;

    if (missing)
        return pcs_error_about(error, missing,
                               "missing; expected it, or a preset such as h100-ndr");
    if (check_rate("inside", &spec->inside, error) < 0 ||
        check_rate("between", &spec->between, error) < 0)
        return -1;
    if (spec->ranks_per_node > spec->gpus)
        return pcs_error_about(error, "ranks_per_node",
                               "%d ranks on %d GPUs; expected at most one on each",
                               spec->ranks_per_node, spec->gpus);
    if (spec->scale > 1)
        return pcs_error_about(error, "scale", "times of GPUs are of real sizes; expected 1");
    if ((long long)layout->nodes * spec->gpus > PCS_HOSTS_MAX)
        return pcs_error_about(error, "gpus", "%lld in all; expected at most %d",
                               (long long)layout->nodes * spec->gpus, PCS_HOSTS_MAX);
    return 0;
}

/** What each GPU can send to other nodes while all of them send and receive. */
static double exchange_mb_per_s(const struct pcs_platform_spec *spec)
{
    const double share = spec->node_bytes_per_s / 1e6 / (2 * spec->ranks_per_node);

    return share > 0 && share < mb_per_s(&spec->between) ? share : mb_per_s(&spec->between);
}

/** @return whether a two-level allreduce needs no NIC or uplink for longer than its ports */
static bool ports_cover_nics(const struct pcs_layout *layout, int nodes, double inside_s,
                             double between_s)
{
    const bool is_tapered = layout->spec.taper > 1 && layout->nodes > layout->spec.leaf_hosts;
    const bool may_fold = nodes / (nodes & -nodes) > 3;

    return !is_tapered && inside_s >= (may_fold ? FOLDED_LOAD : 1) * between_s;
}

/** Bytes at full rate that are charged for each byte of a message. */
static void charge(const struct pcs_layout *layout, const struct pcs_gpu_partition *groups,
                   double charged[PCS_WAYS])
{
    const struct pcs_platform_spec *spec = &layout->spec;
    const double nodes = groups->nodes > 0 ? groups->nodes : layout->nodes;
    const double used = spec->ranks_per_node, ranks = nodes * used;
    double *inside = &charged[PCS_WAY_INSIDE], *between = &charged[PCS_WAY_BETWEEN];

    *inside = *between = 1;
    if (layout->nodes < 2)
        return;
    if (!groups->is_direct && nodes >= spec->ring_nodes)
        *between = (ranks - 1) / ranks * nodes / (nodes - 1);
    const bool has_two_levels =
        groups->traffic == PCS_TRAFFIC_TWO_LEVELS && layout->has_whole_nodes;
    /* A ring uses ports and NICs at once, so ports that are slower than NICs cannot be hidden. */
    if (groups->traffic == PCS_TRAFFIC_OTHER ||
        (!has_two_levels && mb_per_s(&spec->inside) < mb_per_s(&spec->between)))
        return;
    const double inside_s = (used - 1) / used / mb_per_s(&spec->inside);
    /* Under a node's limit, other schedules can spend too little time between nodes to cover their
       greater load on the ports. */
    const double nic_mb_per_s = has_two_levels ? exchange_mb_per_s(spec) : mb_per_s(&spec->between);
    const double between_s = *between * (nodes - 1) / nodes / used / nic_mb_per_s;
    if (has_two_levels && ports_cover_nics(layout, (int)nodes, inside_s, between_s))
        *between *= HIDDEN;
    else
        *inside -= (1 - HIDDEN) * (inside_s < between_s ? 1 : between_s / inside_s);
}

static int lay_out(struct pcs_layout *layout, struct pcs_error *error)
{
    struct pcs_platform_spec *spec = &layout->spec;

    spec->links = PCS_LINKS_GPU;
    pcs_fill(&spec->leaf_hosts, LEAF_NODES);
    pcs_fill(&spec->taper, 1);
    pcs_fill(&spec->ring_nodes, 3);
    if (check(layout, error) < 0)
        return -1;
    const int leaves = (layout->nodes - 1) / spec->leaf_hosts + 1;
    const int gpus = layout->nodes * spec->gpus;
    const double nic_mb_per_s = mb_per_s(&spec->between);

    layout->hosts = layout->nodes;
    layout->router = layout->group = spec->leaf_hosts;
    layout->longest_route = 2;
    pcs_layout_add(layout, "GPU to the others of its node", PCS_LINK_NONE, gpus,
                   mb_per_s(&spec->inside), 0);
    pcs_layout_add(layout, "GPU to other nodes", PCS_LINK_NONE, gpus, nic_mb_per_s, 0);
    /* What the nodes of a leaf have together to those of others, on one rail. */
    pcs_layout_add(layout, "leaf to spine", PCS_LINK_NONE, leaves > 1 ? leaves * spec->gpus : 0,
                   nic_mb_per_s / spec->taper * spec->leaf_hosts, 0);
    layout->bisection_mb_per_s =
        (double)(layout->nodes / 2) * spec->gpus * nic_mb_per_s / (leaves > 1 ? spec->taper : 1);
    for (int i = 0; i <= spec->last_partition; i++)
        charge(layout, &spec->partitions[i], layout->charged[i]);
    snprintf(layout->title, sizeof layout->title,
             "%d nodes of %d GPUs, each with a NIC; leaf switches of %d nodes, %d:1 tapered.",
             layout->nodes, spec->gpus, spec->leaf_hosts, spec->taper);
    return 0;
}

/** The rail is the receiver's. */
static void between(const struct pcs_layout *layout, int from, int to, struct pcs_route *route)
{
    const int gpus = layout->spec.gpus;
    const int leaf = from / gpus / layout->group, to_leaf = to / gpus / layout->group;

    if (leaf == to_leaf)
        return;
    pcs_route_add(route, &layout->links[RAILS], leaf * gpus + to % gpus, true);
    pcs_route_add(route, &layout->links[RAILS], to_leaf * gpus + to % gpus, false);
}

static bool name_link(const struct pcs_layout *layout, int set, int i, bool is_up,
                      struct pcs_link_name *name)
{
    static const char *const classes[][2] = {[PORTS] = {"gpu-down", "gpu-up"},
                                             [NICS] = {"nic-down", "nic-up"},
                                             [RAILS] = {"leaf-down", "leaf-up"}};
    const int gpus = layout->spec.gpus;

    return pcs_link_name_set(name, classes[set][is_up], set == RAILS ? "l%d-%d" : "n%d-%d",
                             i / gpus, i % gpus);
}

const struct pcs_model pcs_model_gpus = {
    .host_prefix = "node-", .lay_out = lay_out, .between = between, .name_link = name_link};
