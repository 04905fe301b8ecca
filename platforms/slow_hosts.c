#include "platforms/slow_hosts.h"

#include <stdlib.h>

#include "platforms/host_map.h"
#include "platforms/model.h"

#define SLOW_FACTOR_MAX 1000000

static int mark_drawn(const struct pcs_platform_spec *spec, const struct pcs_host_map *map,
                      bool *is_slow, struct pcs_error *error)
{
    if (spec->slow_hosts > map->hosts_n)
        return pcs_error_about(error, "slow_hosts",
                               "%d of %d hosts with ranks; expected at most that many",
                               spec->slow_hosts, map->hosts_n);
    int *order = calloc((size_t)map->hosts_n, sizeof *order);
    const bool is_drawn =
        order && pcs_hosts_shuffle(spec->seed, PCS_PURPOSE_SLOW_HOSTS, order, map->hosts_n) == 0;
    for (int i = 0; is_drawn && i < spec->slow_hosts; i++)
        is_slow[order[i]] = true;
    free(order);
    return is_drawn ? 0 : pcs_error_memory(error, NULL);
}

static int mark_named(const struct pcs_name_list *names, const struct pcs_host_map *map,
                      bool *is_slow, struct pcs_error *error)
{
    for (size_t i = 0; i < names->n; i++) {
        const int host = pcs_host_map_find(map, names->at[i]);
        if (host < 0)
            return pcs_error_about(error, "slow_host_names",
                                   "no rank runs on a host %s; expected hosts in use, such as %s",
                                   names->at[i], pcs_host_map_name(map, 0).text);
        is_slow[host] = true;
    }
    return 0;
}

static int slow_down(const struct pcs_platform_spec *spec, const struct pcs_host_map *map,
                     int ranks, double *factors, struct pcs_error *error)
{
    bool *is_slow = calloc((size_t)map->hosts_n, sizeof *is_slow);

    if (!is_slow)
        return pcs_error_memory(error, NULL);
    int rc = mark_drawn(spec, map, is_slow, error);
    if (rc == 0 && !(spec->slow_factor >= 1 && spec->slow_factor <= SLOW_FACTOR_MAX))
        rc = pcs_error_about(error, "slow_factor", "%g times slower; expected 1 to %d",
                             spec->slow_factor, SLOW_FACTOR_MAX);
    if (rc == 0)
        rc = mark_named(&spec->slow_host_names, map, is_slow, error);
    for (int rank = 0; rank < ranks; rank++)
        factors[rank] = is_slow[map->of_rank[rank]] ? spec->slow_factor : 1;
    free(is_slow);
    return rc;
}

double *pcs_platform_slowdowns(const struct pcs_platform_spec *spec, enum pcs_placement placement,
                               int ranks, struct pcs_error *error)
{
    double *factors = calloc((size_t)ranks, sizeof *factors);
    struct pcs_host_map map;

    if (!factors) {
        pcs_error_memory(error, NULL);
        return NULL;
    }
    for (int rank = 0; rank < ranks; rank++)
        factors[rank] = 1;
    if (!pcs_platform_has_slow_hosts(spec))
        return factors;
    int rc = pcs_host_map_make(spec, placement, ranks, &map, error);
    if (rc == 0)
        rc = slow_down(spec, &map, ranks, factors, error);
    else if (spec->file)
        pcs_error_blame_key(error, "hostfile");
    pcs_host_map_fini(&map);
    if (rc == 0)
        return factors;
    free(factors);
    return NULL;
}
