#include "sim/scenario/network/network_causes.h"

#include <stdarg.h>
#include <string.h>

#include "platforms/model.h"
#include "workloads/distribution.h"

struct subject {
    const char *key; /**< without the section */
    struct pcs_placed_job job;
    struct pcs_layout layout;
    int host_share; /**< GPUs of a replica that share a host; the simulated one gets its part */
    enum pcs_job_extent extent;
    struct pcs_network_cause cause;
};

struct pcs_placed_job pcs_placed_job_of(const struct pcs_scenario *scenario)
{
    return (struct pcs_placed_job){pcs_replica_platform(scenario), scenario->placement,
                                   scenario->ranks};
}

bool pcs_scenario_computes(const struct pcs_scenario *scenario, enum pcs_network_use use)
{
    const struct pcs_delay_spec *compute = &scenario->compute;

    return use != PCS_NETWORK_EXPORTED &&
           (compute->distribution != &pcs_constant || compute->parameters[0] > 0);
}

/** Give this cause if it @p holds. @return @p holds */
__attribute__((format(printf, 3, 4))) static bool blame(struct subject *s, bool holds,
                                                        const char *format, ...)
{
    va_list arguments;

    if (!holds)
        return false;
    s->cause.format = format;
    va_start(arguments, format);
    vsnprintf(s->cause.text.text, sizeof s->cause.text.text, format, arguments);
    va_end(arguments);
    return true;
}

static bool is_key(const struct subject *s, const char *start)
{
    return strncmp(s->key, start, strlen(start)) == 0;
}

/* ---- keys that need another key -------------------------------------------------------------- */

static bool blame_slow_hosts(struct subject *s, bool computes, enum pcs_network_use use)
{
    const struct pcs_platform_spec *spec = &s->job.spec;

    return blame(s, use == PCS_NETWORK_EXPORTED,
                 "a platform file does not describe slow hosts; set them in the scenario") ||
           blame(s, spec->slow_hosts == 0 && spec->slow_host_names.n == 0,
                 "no host is slow; set platform.slow_hosts or platform.slow_host_names") ||
           blame(s, spec->slow_factor == 1, "platform.slow_factor is 1; set a larger factor") ||
           blame(s, !computes,
                 "slow hosts scale only the compute time, which is zero; set "
                 "workload.compute");
}

static bool blame_background(struct subject *s)
{
    const struct pcs_platform_spec *spec = &s->job.spec;

    return blame(s, !spec->background,
                 "no link carries background traffic; name a kind of link in "
                 "platform.background") ||
           blame(s, spec->background_share == 0 && spec->background_spread == 0,
                 "the background traffic takes no bandwidth; set platform.background_share");
}

static bool blame_reduction(struct subject *s)
{
    const struct pcs_platform_spec *spec = &s->job.spec;
    const bool has_names =
        spec->reduced_names.n > 0 && (is_key(s, "reduced_names") || is_key(s, "reduced_to"));

    return blame(s, !has_names && !(spec->reduced && spec->reduced_links > 0),
                 "no degraded link is drawn; set both platform.reduced and "
                 "platform.reduced_links") ||
           blame(s, spec->reduced_to == 1,
                 "degraded links keep all their bandwidth; set platform.reduced_to below 1");
}

static bool blame_other_key(struct subject *s)
{
    const struct pcs_platform_spec *spec = &s->job.spec;

    return (is_key(s, "background") && blame_background(s)) ||
           (is_key(s, "reduced") && blame_reduction(s)) ||
           blame(s, is_key(s, "paths") && spec->rendering == PCS_RENDERING_SPREAD,
                 "the rendering spread has no green links; set platform.rendering=minimal") ||
           blame(
               s, is_key(s, "node_bandwidth") && s->layout.spec.node_bytes_per_s == 0,
               "the links of a host carry at most %.4g GB/s both ways together; set a lower limit",
               pcs_layout_duplex_bytes_per_s(&s->layout) * s->host_share / 1e9) ||
           blame(s, is_key(s, "placement") && spec->model == PCS_PLATFORM_FLAT,
                 "all hosts of the model flat are on one switch; choose another platform.model");
}

/* ---- parts of the network that the job does not use ------------------------------------------ */

/** @return the only kind of link that the key changes, if there is one */
static enum pcs_link_kind find_link_kind(const struct subject *s)
{
    const struct pcs_platform_spec *spec = &s->job.spec;

    if (is_key(s, "background"))
        return spec->background;
    if (is_key(s, "reduced") && !is_key(s, "reduced_names"))
        return spec->reduced_links > 0 ? spec->reduced : PCS_LINK_NONE;
    if (is_key(s, "paths"))
        return PCS_LINK_GREEN;
    return is_key(s, "blue_links") ? PCS_LINK_BLUE : PCS_LINK_NONE;
}

static bool blame_link_kind(struct subject *s)
{
    const enum pcs_link_kind kind = find_link_kind(s);
    const struct pcs_link_set *set = s->layout.links;

    if (kind == PCS_LINK_NONE || pcs_routes_may_cross(&s->job, kind))
        return false;
    while (set->name && set->kind != kind)
        set++;
    return blame(s, set->hosts_below > 0,
                 "no route between the ranks crosses a %s link; use more than %d hosts, or spread "
                 "the ranks over a larger network",
                 pcs_link_kinds[kind].name, set->hosts_below) ||
           blame(s, true, "no route between the ranks crosses a %s link; use more ranks",
                 pcs_link_kinds[kind].name);
}

static bool blame_gpus(struct subject *s)
{
    return blame(s, is_key(s, "gpus"),
                 "the number of GPUs in use is platform.ranks_per_node; change that key too") ||
           blame(s, is_key(s, "inside"),
                 "no two ranks share a node; raise platform.ranks_per_node") ||
           blame(s, is_key(s, "ring_nodes"),
                 "the job's %d nodes are charged in the same way without it; choose a value on the "
                 "other side of that number",
                 s->layout.nodes);
}

static bool blame_extent(struct subject *s)
{
    const struct pcs_platform_spec *spec = &s->layout.spec;
    const bool is_aries = spec->model == PCS_PLATFORM_ARIES;
    const bool is_on_switch = s->extent == PCS_EXTENT_SWITCH;

    return blame(s, is_key(s, "groups"),
                 "no rank runs in the groups that it adds or removes; use more ranks, or set "
                 "placement=round-robin-groups") ||
           blame(s,
                 is_key(s, "levels") || (is_key(s, "pod_leaves") && s->extent <= PCS_EXTENT_GROUP),
                 "all ranks are in one pod; use more than %d hosts, or lower platform.pod_leaves",
                 s->layout.group) ||
           blame(s, is_on_switch && is_aries && spec->rendering == PCS_RENDERING_SPREAD,
                 "all ranks are in one group, which the rendering spread models as one switch; use "
                 "more than %d hosts, or set platform.rendering=minimal",
                 s->layout.group) ||
           blame(s, is_on_switch && is_aries, "all ranks are on one router; use more than %d hosts",
                 s->layout.router) ||
           blame(s, is_on_switch,
                 "all ranks are on one leaf switch; use more than %d hosts, or lower "
                 "platform.leaf_hosts",
                 s->layout.router);
}

/* ---- the cause ------------------------------------------------------------------------------- */

static void blame_routes(struct subject *s)
{
    const struct pcs_platform_spec *spec = &s->job.spec;

    s->extent = pcs_job_extent(&s->job);
    s->cause.depends_on_seed =
        s->job.placement == PCS_PLACEMENT_RANDOM && s->layout.hosts > s->layout.switch_hosts;
    if (blame(s, s->extent == PCS_EXTENT_HOST && !is_key(s, "gpus"),
              "all ranks run on one host; use more ranks than one host holds") ||
        blame_link_kind(s))
        return;
    if (is_key(s, "background") || is_key(s, "reduced")) {
        s->cause.depends_on_seed = true;
        if (blame(s, is_key(s, "background"),
                  "the resulting change of bandwidth rounds to zero; use a larger change") ||
            blame(s, is_key(s, "reduced_names") || !spec->reduced || spec->reduced_links == 0,
                  "no route between the ranks crosses the named links; name links that the job "
                  "uses"))
            return;
        blame(s, true,
              "no route between the ranks crosses the links that this seed draws; raise "
              "platform.reduced_links, or use platform.reduced_names");
    } else if (!blame_gpus(s) && !blame_extent(s)) {
        blame(s, true,
              "the routes between the ranks are the same without it; use another value or more "
              "ranks");
    }
}

struct pcs_network_cause pcs_network_cause_find(const struct pcs_scenario *scenario,
                                                enum pcs_network_use use, const struct pcs_key *key)
{
    const char *dot = strchr(key->path, '.');
    struct subject s = {.key = dot ? dot + 1 : key->path,
                        .job = pcs_placed_job_of(scenario),
                        .host_share = pcs_replica_host_gpus(scenario)};
    struct pcs_error ignored; /* The scenario has been checked. */

    pcs_layout_make(&s.job.spec, s.job.ranks, &s.layout, &ignored);
    if (is_key(&s, "slow_"))
        s.cause.depends_on_seed =
            !blame_slow_hosts(&s, pcs_scenario_computes(scenario, use), use) &&
            blame(&s, true, "the same hosts are slow without it; choose other hosts");
    else if (!blame(&s, use == PCS_NETWORK_REAL,
                    "the machine mpi uses the real network; choose another machine") &&
             !blame_other_key(&s))
        blame_routes(&s);
    return s.cause;
}
