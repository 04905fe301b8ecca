/*
 * What a network is, in words and figures: those of the network at rest, before background traffic
 * and reduced links.
 */
#include <math.h>

#include "platforms/host_map.h"
#include "platforms/ideal_switch.h"
#include "platforms/model.h"

static void print_pair(const char *what, const struct pcs_network *network, int from, int to,
                       FILE *out)
{
    const char *prefix = network->model->host_prefix;
    const int on_host = pcs_host_places(&network->layout.spec);
    const struct pcs_path path = pcs_network_path(network, from, to);
    struct pcs_message_costs costs;

    pcs_network_costs(network, pcs_network_way(network, from, to), 0, &costs);
    fprintf(out, "%-14s %s%d %s%d: %d links, %.0f ns, %.6g GB/s\n", what, prefix, from / on_host,
            prefix, to / on_host, path.links_n, (path.latency_s + costs.latency_s) * 1e9,
            path.bytes_per_s / 1e9);
}

static void print_pairs(const struct pcs_network *network, FILE *out)
{
    int far[2];

    pcs_network_farthest(network, far);
    print_pair("nearest pair", network, 0, pcs_host_places(&network->layout.spec), out);
    print_pair("farthest pair", network, far[0], far[1], out);
    fprintf(out, "%-14s %d links\n", "diameter", pcs_network_path(network, far[0], far[1]).links_n);
}

static void print_disturbances(const struct pcs_platform_spec *spec, FILE *out)
{
    const unsigned long long seed = spec->seed;

    if (spec->scale > 1)
        fprintf(out, "%-14s written %d times slower than described, for messages as much shorter\n",
                "scale", spec->scale);
    if (spec->background)
        fprintf(out, "%-14s %g of the bandwidth of %s links, standard deviation %g, seed %llu\n",
                "background", spec->background_share, pcs_link_kinds[spec->background].name,
                spec->background_spread, seed);
    if (spec->reduced)
        fprintf(out, "%-14s %d %s links have %g of their bandwidth, seed %llu\n", "reduced",
                spec->reduced_links, pcs_link_kinds[spec->reduced].name, spec->reduced_to, seed);
    if (spec->slow_hosts > 0)
        fprintf(out, "%-14s %d hosts compute %g times slower, seed %llu\n", "slow hosts",
                spec->slow_hosts, spec->slow_factor, seed);
    for (size_t i = 0; i < spec->reduced_names.n; i++)
        fprintf(out, "%-14s %s has %g of its bandwidth\n", "reduced", spec->reduced_names.at[i],
                spec->reduced_to);
    for (size_t i = 0; i < spec->slow_host_names.n; i++)
        fprintf(out, "%-14s %s computes %g times slower\n", "slow hosts",
                spec->slow_host_names.at[i], spec->slow_factor);
}

/** The table of a class of ways, whose least line counts. */
static void print_times(const char *where, const struct pcs_times *times, double charged, FILE *out)
{
    fprintf(out, "%-14s %s nodes:", "times", where);
    for (int i = 0; i < times->n; i++)
        fprintf(out, "%s %.6g us + %.6g GB/s", i > 0 ? "," : "", times->lines[i].latency_s * 1e6,
                times->lines[i].bytes_per_s / 1e9);
    fprintf(out, "; the last is charged %.4g bytes for each\n", charged);
}

/** @return what a message takes that has its way for itself */
static double time_us(const struct pcs_times *times, double bytes)
{
    double least_s = INFINITY;

    for (int i = 0; i < times->n; i++)
        least_s = fmin(least_s, times->lines[i].latency_s + bytes / times->lines[i].bytes_per_s);
    return least_s * 1e6;
}

static void print_links(const struct pcs_network *network, FILE *out)
{
    const struct pcs_layout *layout = &network->layout;
    const int gpus = layout->spec.gpus;
    const double payload = pcs_section_find(network->calibration.bandwidth, INFINITY)->value;

    for (const struct pcs_link_set *set = layout->links; set->name; set++)
        if (set->n > 0)
            fprintf(out, "%-14s %d %s: %.6g GB/s each way, %d ns\n", "links", set->n, set->name,
                    set->mb_per_s * pcs_link_bundle(set, 0) / 1e3, set->latency_ns);
    fprintf(out, "%-14s %.6g GB/s for a host, each way\n", "injection",
            (gpus > 0 ? layout->links[1].mb_per_s * gpus : layout->links[0].mb_per_s) / 1e3);
    if (layout->spec.node_bytes_per_s > 0)
        fprintf(out, "%-14s %.6g GB/s for a host, both ways together\n", "node limit",
                layout->spec.node_bytes_per_s / 1e9);
    fprintf(out, "%-14s %.6g GB/s of payload between the halves, each way; %.6g of wire\n",
            "bisection", layout->bisection_mb_per_s * payload / 1e3,
            layout->bisection_mb_per_s / 1e3);
}

static void print_remark(const struct pcs_placed_job *job, FILE *out)
{
    struct pcs_string remark = {0};

    pcs_ideal_switch_remark(job, &remark);
    if (remark.length > 0)
        fprintf(out, "%-14s %s\n", "note", pcs_string_text(&remark));
    pcs_string_fini(&remark);
}

int pcs_platform_describe(const struct pcs_platform_spec *spec, enum pcs_placement placement,
                          int ranks, FILE *out)
{
    struct pcs_platform_spec rest = *spec;

    rest.background = rest.reduced = PCS_LINK_NONE;
    rest.reduced_names.n = 0;
    rest.scale = 1;
    struct pcs_host_map map;
    struct pcs_network *network =
        pcs_host_map_make(spec, placement, ranks, &map, &(struct pcs_error){.text = ""}) == 0
            ? pcs_network_create(&rest, ranks)
            : NULL;
    if (!network) {
        pcs_host_map_fini(&map);
        return -1;
    }
    const struct pcs_layout *layout = &network->layout;
    fprintf(out, "%-14s %s\n", "network", layout->title);
    fprintf(out, "%-14s %d, of which %d in use\n", "hosts", layout->hosts, map.hosts_n);
    fprintf(out, "%-14s %d, %s%d on a host\n", "ranks", ranks,
            map.most_ranks * (int64_t)map.hosts_n > ranks ? "up to " : "", map.most_ranks);
    pcs_host_map_fini(&map);
    if (layout->routing)
        fprintf(out, "%-14s %s: %s\n", "routing", layout->routing->name, layout->routing->help);
    print_links(network, out);
    if (layout->hosts > 1)
        print_pairs(network, out);
    if (spec->gpus > 0) {
        print_times("inside", &spec->inside, layout->charged[0][PCS_WAY_INSIDE], out);
        print_times("between", &spec->between, layout->charged[0][PCS_WAY_BETWEEN], out);
        fprintf(out, "%27s %15s %16s\n", "bytes", "inside nodes", "between nodes");
        for (int bytes = 8; bytes <= 1 << 29; bytes *= 8)
            fprintf(out, "%27d %12.4g us %13.4g us\n", bytes, time_us(&spec->inside, bytes),
                    time_us(&spec->between, bytes));
    }
    print_disturbances(spec, out);
    pcs_network_destroy(network);
    print_remark(&(struct pcs_placed_job){*spec, placement, ranks}, out);
    return fflush(out) != 0 || ferror(out) ? -1 : 0;
}
