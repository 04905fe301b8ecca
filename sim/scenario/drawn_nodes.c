#include "sim/scenario/drawn_nodes.h"

#include <stdlib.h>
#include <sys/param.h>

#include "platforms/hostfile.h"

static int number_named_hosts(const char *path, int ranks, int *hosts, struct pcs_error *error)
{
    struct pcs_hostfile hostfile;
    struct pcs_dictionary seen = {0};
    int rc = 0;

    if (pcs_hostfile_read(path, ranks, &hostfile, error) < 0)
        return -1;
    for (int rank = 0; rc == 0 && rank < ranks; rank++) {
        hosts[rank] = pcs_dictionary_add_text(&seen, hostfile.hosts[rank].name);
        rc = hosts[rank] < 0 ? pcs_error_set(error, "out of memory") : 0;
    }
    pcs_dictionary_fini(&seen);
    pcs_hostfile_fini(&hostfile);
    return rc;
}

/** Number the host of each rank. For a replica that fills several hosts, that is its first. */
static int number_hosts(struct pcs_scenario *s, const char *path, int *hosts,
                        struct pcs_error *error)
{
    const int host_ranks = MAX(pcs_replica_platform(s).ranks_per_node, 1);

    if (path && number_named_hosts(path, s->ranks, hosts, error) < 0)
        return -1;
    s->has_unseen_nodes = false;
    for (int rank = 0; rank < s->ranks; rank++) {
        if (!path)
            hosts[rank] = rank / host_ranks;
        else if (hosts[rank] != rank / host_ranks)
            s->has_unseen_nodes = pcs_schedule_uses_nodes(s);
    }
    return 0;
}

bool pcs_schedule_uses_nodes(const struct pcs_scenario *s)
{
    return s->collective.schedule == PCS_SCHEDULE_TWO_LEVEL ||
           s->collective.schedule == PCS_SCHEDULE_MIXED_RADIX;
}

int pcs_drawn_nodes_find(struct pcs_scenario *s, struct pcs_error *error)
{
    const char *path = s->platform.model == PCS_PLATFORM_FILE ? s->platform.hostfile
                       : s->placement == PCS_PLACEMENT_FILE   ? s->platform.placement_file
                                                              : NULL;
    const int gpus = pcs_drawn_gpus(s), n = s->ranks * gpus;
    const int node_gpus =
        s->platform.model == PCS_PLATFORM_FILE ? gpus : MAX(s->platform.ranks_per_node, 1);

    if (!pcs_delay_uses_nodes(&s->compute) && !pcs_delay_uses_nodes(&s->delay) &&
        !(path && pcs_schedule_uses_nodes(s)))
        return 0;
    free(s->drawn_nodes);
    int *nodes = s->drawn_nodes = calloc((size_t)n, sizeof *nodes);
    if (!nodes)
        return pcs_error_set(error, "out of memory");
    if (number_hosts(s, path, nodes, error) < 0)
        return -1;
    for (int i = n - 1; i >= 0; i--) /* backwards, because the hosts fill the front */
        nodes[i] = nodes[i / gpus] * howmany(gpus, node_gpus) + i % gpus / node_gpus;
    s->drawn_nodes_n = n;
    return 0;
}
