#include "platforms/slow_hosts.h"

#include "platforms/host_map.h"
#include "platforms/model.h"
#include "sim/base/text/allocate.h"

#define SLOW_FACTOR_MAX 1000000

static int mark_drawn(const struct pcs_platform_spec *spec, const struct pcs_host_map *map,
                      bool *is_slow, struct pcs_error *error)
{
    if (spec->slow_hosts > map->hosts_n)
        return pcs_error_about(error, "slow_hosts",
                               "%d of %d hosts with ranks; expected at most that many",
                               spec->slow_hosts, map->hosts_n);
    [[gnu::cleanup(pcs_free)]] int *order = PCS_NEW(int, map->hosts_n);
    pcs_hosts_shuffle(spec->seed, PCS_PURPOSE_SLOW_HOSTS, order, map->hosts_n);
    for (int i = 0; i < spec->slow_hosts; i++)
        is_slow[order[i]] = true;
    return 0;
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

static int mark_slow(const struct pcs_platform_spec *spec, const struct pcs_host_map *map,
                     bool *is_slow, struct pcs_error *error)
{
    if (mark_drawn(spec, map, is_slow, error) < 0)
        return -1;
    if (!(spec->slow_factor >= 1 && spec->slow_factor <= SLOW_FACTOR_MAX))
        return pcs_error_about(error, "slow_factor", "%g times slower; expected 1 to %d",
                               spec->slow_factor, SLOW_FACTOR_MAX);
    return mark_named(&spec->slow_host_names, map, is_slow, error);
}

double *pcs_platform_slowdowns(const struct pcs_platform_spec *spec, enum pcs_placement placement,
                               int ranks, struct pcs_error *error)
{
    [[gnu::cleanup(pcs_host_map_fini)]] struct pcs_host_map map = {};
    const bool has_slow = pcs_platform_has_slow_hosts(spec);

    if (has_slow && pcs_host_map_make(spec, placement, ranks, &map, error) < 0) {
        if (spec->file)
            pcs_error_blame_key(error, "hostfile");
        return NULL;
    }
    [[gnu::cleanup(pcs_free)]] bool *is_slow = PCS_NEW(bool, map.hosts_n);
    if (has_slow && mark_slow(spec, &map, is_slow, error) < 0)
        return NULL;
    double *factors = PCS_NEW(double, ranks);
    for (int rank = 0; rank < ranks; rank++)
        factors[rank] = has_slow && is_slow[map.of_rank[rank]] ? spec->slow_factor : 1;
    return factors;
}
