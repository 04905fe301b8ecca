#include "sim/scenario/network/network_causes.h"

#include <string.h>

#include "platforms/model.h"
#include "workloads/distribution.h"

struct pcs_placed_job pcs_placed_job_of(const struct pcs_scenario *scenario)
{
    return (struct pcs_placed_job){pcs_replica_platform(scenario), scenario->placement,
                                   scenario->ranks};
}

bool pcs_network_complete(const struct pcs_scenario *scenario, struct pcs_platform_spec *spec)
{
    const int replica_ranks_per_node = pcs_replica_platform(scenario).ranks_per_node;
    struct pcs_platform_spec given = scenario->platform;
    struct pcs_layout layout;
    struct pcs_error ignored;

    given.ranks_per_node = replica_ranks_per_node;
    if (pcs_layout_make(&given, scenario->ranks, &layout, &ignored) < 0)
        return false;
    *spec = layout.spec;
    /* Without link_bandwidth, the rate is that of the link class. */
    spec->link_bytes_per_s = 1e6 * layout.links[0].mb_per_s;
    spec->ranks_per_node = scenario->platform.ranks_per_node;
    pcs_fill(&spec->ranks_per_node, 1);
    return true;
}

bool pcs_scenario_computes(const struct pcs_scenario *scenario, enum pcs_network_use use)
{
    const struct pcs_delay_spec *compute = &scenario->compute;

    return use != PCS_NETWORK_EXPORTED &&
           (compute->distribution != &pcs_constant || compute->parameters[0] > 0);
}

static bool is_key(const struct pcs_key *key, const char *start)
{
    return strncmp(key->path, start, strlen(start)) == 0;
}

/* Keys with the same cause share one sentence, so each text must suit several keys. */
static const char *find_text(const struct pcs_placed_job *job, enum pcs_network_use use,
                             const struct pcs_key *key)
{
    if (is_key(key, "platform.slow_"))
        return "no compute time changes; a scenario needs slow hosts, a platform.slow_factor and "
               "workload.compute";
    if (use == PCS_NETWORK_REAL)
        return "the machine mpi uses the real network; choose another machine";
    if (job->spec.model == PCS_PLATFORM_FILE)
        return "platform.hostfile places the ranks; only the schedules two-level and mixed-radix "
               "read this key";
    const enum pcs_job_extent extent = pcs_job_extent(job);
    if (extent == PCS_EXTENT_HOST)
        return "all ranks run on one host; use more ranks than one host holds";
    if (extent == PCS_EXTENT_SWITCH && job->spec.model != PCS_PLATFORM_FLAT &&
        (is_key(key, "placement") || is_key(key, "platform.taper")))
        return PCS_CAUSE_ONE_SWITCH;
    return PCS_CAUSE_SAME_LINKS;
}

struct pcs_network_cause pcs_network_cause_find(const struct pcs_scenario *scenario,
                                                enum pcs_network_use use, const struct pcs_key *key)
{
    const struct pcs_placed_job job = pcs_placed_job_of(scenario);

    return (struct pcs_network_cause){
        .text = find_text(&job, use, key),
        .depends_on_seed = job.placement == PCS_PLACEMENT_RANDOM || is_key(key, "platform.slow_") ||
                           is_key(key, "platform.background") || is_key(key, "platform.reduced")};
}
