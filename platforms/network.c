/*
 * Links come in the order of the layout's sets, each with a row for the way up and one for the way
 * down. The limits of the hosts follow. The last row serves all messages inside hosts, since they
 * do not share it.
 */
#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <sys/param.h>

#include "platforms/model.h"
#include "platforms/named.h"

static double bytes_per_s(const struct pcs_network *network, double mb_per_s)
{
    return fmax(round(mb_per_s * 1e6 / network->layout.spec.scale), 1);
}

/** @param mb_per_s  of each link of the set; NULL for their nominal rates */
static double find_rate(const struct pcs_network *network, const struct pcs_link_set *set,
                        int first, const double *mb_per_s)
{
    double sum = 0;

    for (int i = first; i < first + (set->merged > 0 ? set->merged : 1); i++)
        sum += (mb_per_s ? mb_per_s[i] : set->mb_per_s) * pcs_link_bundle(set, i);
    return fmax(round(bytes_per_s(network, sum) / network->layout.spec.link_sharers), 1);
}

static int add_set(struct pcs_network *network, const struct pcs_link_set *set)
{
    double *mb_per_s = calloc((size_t)set->n + 1, sizeof *mb_per_s);

    for (int i = 0; mb_per_s && i < set->n; i++)
        mb_per_s[i] = set->mb_per_s;
    if (!mb_per_s || pcs_disturb(&network->layout.spec, set, mb_per_s) < 0 ||
        pcs_named_reduce_links(&network->layout, set, mb_per_s) < 0) {
        free(mb_per_s);
        return -1;
    }
    for (int i = 0; i < set->n; i++) {
        const bool is_used = set->merged == 0 || i % set->merged == 0;
        const struct pcs_link link = {
            .bytes_per_s = is_used ? find_rate(network, set, i, mb_per_s) : 1,
            .nominal_bytes_per_s = is_used ? find_rate(network, set, i, NULL) : 1,
            .latency_s = set->latency_ns * 1e-9,
            .is_shared = is_used,
        };
        network->links[network->links_n++] = link;
        network->links[network->links_n++] = link;
    }
    free(mb_per_s);
    return 0;
}

static void add_limits(struct pcs_network *network, int hosts)
{
    const double rate = bytes_per_s(network, network->layout.spec.node_bytes_per_s / 1e6);
    const struct pcs_link limit = {
        .bytes_per_s = rate, .nominal_bytes_per_s = rate, .is_shared = true};

    network->first_limit = network->links_n;
    for (int i = 0; i < hosts; i++)
        network->links[network->links_n++] = limit;
}

static bool has_limits(const struct pcs_network *network)
{
    return network->layout.spec.node_bytes_per_s > 0;
}

static int add_links(struct pcs_network *network, const struct pcs_links *links)
{
    const struct pcs_link_set *set = network->layout.links;
    const int limits_n = has_limits(network) ? network->layout.hosts : 0;
    size_t n = 0;

    for (; set->name; set++)
        n += (size_t)set->n;
    network->links = calloc(2 * n + (size_t)limits_n + 1, sizeof *network->links);
    if (!network->links)
        return -1;
    for (set = network->layout.links; set->name; set++)
        if (add_set(network, set) < 0)
            return -1;
    add_limits(network, limits_n);
    network->links[network->links_n++] = (struct pcs_link){
        .bytes_per_s = bytes_per_s(network, PCS_LOOPBACK_MB_PER_S),
        .nominal_bytes_per_s = bytes_per_s(network, PCS_LOOPBACK_MB_PER_S),
        .latency_s = links->loopback_ns * 1e-9,
    };
    return 0;
}

static int add_views(struct pcs_network *network)
{
    const int n = network->layout.spec.last_partition;

    if (n == 0)
        return 0;
    struct pcs_network *views = calloc((size_t)n, sizeof *views);
    if (!views)
        return -1;
    for (int i = 0; i < n; i++) {
        views[i] = *network;
        views[i].partition = i + 1;
    }
    network->views = views;
    return 0;
}

struct pcs_network *pcs_network_create(const struct pcs_platform_spec *spec, int ranks)
{
    struct pcs_network *network = calloc(1, sizeof *network);
    struct pcs_error error;

    if (!network)
        return NULL;
    if (pcs_layout_make(spec, ranks, &network->layout, &error) < 0) {
        free(network);
        errno = EINVAL;
        return NULL;
    }
    const struct pcs_links *links = pcs_links(network->layout.spec.links);
    network->model = pcs_model_find(spec);
    network->calibration = links->calibration;
    pcs_calibration_scale(&network->calibration, network->layout.spec.scale, spec->header_bytes);
    if (add_links(network, links) < 0 || add_views(network) < 0) {
        pcs_network_destroy(network);
        errno = ENOMEM;
        return NULL;
    }
    return network;
}

void pcs_network_destroy(struct pcs_network *network)
{
    if (!network)
        return;
    free(network->links);
    free(network->views);
    free(network);
}

const struct pcs_network *pcs_network_of_partition(const struct pcs_network *network, int partition)
{
    if (!network->views || partition < 1)
        return network;
    return &network->views[MIN(partition, network->layout.spec.last_partition) - 1];
}

const struct pcs_link *pcs_network_links(const struct pcs_network *network, int *n)
{
    *n = network->links_n;
    return network->links;
}

/* ---- ways -------------------------------------------------------------------------------------
 */

enum pcs_way pcs_network_way(const struct pcs_network *network, int from, int to)
{
    const int gpus = network->layout.spec.gpus;

    if (gpus < 1 || from == to)
        return PCS_WAY_ANY;
    return from / gpus == to / gpus ? PCS_WAY_INSIDE : PCS_WAY_BETWEEN;
}

void pcs_network_route(const struct pcs_network *network, int from, int to, struct pcs_route *route)
{
    /* GPUs have a link inside their node and one to the others. */
    const struct pcs_link_set *own =
        &network->layout.links[pcs_network_way(network, from, to) == PCS_WAY_BETWEEN];

    if (from == to) {
        route->links[0] = network->links_n - 1;
        route->links_n = 1;
        return;
    }
    route->links_n = 0;
    pcs_route_add(route, own, from, true);
    if (network->model->between)
        network->model->between(&network->layout, from, to, route);
    if (route->links_n > 1 + network->layout.longest_route)
        pcs_model_lacks("longest_route in its layout");
    pcs_route_add(route, own, to, false);
}

static void add_host_limits(const struct pcs_network *network, int from, int to,
                            struct pcs_route *route)
{
    const int places = pcs_host_places(&network->layout.spec);

    if (!has_limits(network) || from / places == to / places)
        return;
    route->links[route->links_n++] = network->first_limit + from / places;
    route->links[route->links_n++] = network->first_limit + to / places;
}

void pcs_network_shared_route(const struct pcs_network *network, int from, int to,
                              struct pcs_route *route)
{
    pcs_network_route(network, from, to, route);
    add_host_limits(network, from, to, route);
}

int pcs_network_shared_links_max(const struct pcs_network *network)
{
    return 2 + network->layout.longest_route + (has_limits(network) ? PCS_ROUTE_LIMITS : 0);
}

struct pcs_path pcs_network_path(const struct pcs_network *network, int from, int to)
{
    struct pcs_path path = {.bytes_per_s = INFINITY};
    struct pcs_route route;

    pcs_network_route(network, from, to, &route);
    path.links_n = route.links_n;
    add_host_limits(network, from, to, &route);
    for (int i = 0; i < route.links_n; i++) {
        path.latency_s += network->links[route.links[i]].latency_s;
        path.bytes_per_s = fmin(path.bytes_per_s, network->links[route.links[i]].bytes_per_s);
    }
    return path;
}

void pcs_network_farthest(const struct pcs_network *network, int places[2])
{
    const struct pcs_layout *layout = &network->layout;
    const int on_host = pcs_host_places(&layout->spec);
    int most = 0;

    /* Groups are alike, and so are the hosts of a router. */
    for (int from = 0; from < layout->group && from < layout->hosts; from += layout->router) {
        for (int first = 0; first < layout->hosts; first += layout->router) {
            const int end = first + layout->router;
            const int to = (end < layout->hosts ? end : layout->hosts) - 1;
            const int links_n = pcs_network_path(network, from * on_host, to * on_host).links_n;
            if (links_n > most) {
                most = links_n;
                places[0] = from * on_host;
                places[1] = to * on_host;
            }
        }
    }
}

/* ---- costs ------------------------------------------------------------------------------------
 */

/** The line of its class's table on which a message takes least. */
static void find_line(const struct pcs_times *times, double charged, double bytes,
                      struct pcs_message_costs *costs)
{
    double least_s = INFINITY;

    for (int i = 0; i < times->n; i++) {
        const struct pcs_time *line = &times->lines[i];
        double factor = i == times->n - 1 ? charged : 1;
        double time_s = line->latency_s + bytes * factor / line->bytes_per_s;

        if (time_s < least_s) {
            least_s = time_s;
            costs->latency_s = line->latency_s;
            costs->most_bytes_per_s = line->bytes_per_s;
            costs->bandwidth_factor = 1 / factor;
        }
    }
}

static double overhead_s(const struct pcs_section sections[], double bytes)
{
    const struct pcs_section *section = pcs_section_find(sections, bytes);

    return section->value + section->per_byte * bytes;
}

void pcs_network_costs(const struct pcs_network *network, enum pcs_way way, size_t bytes,
                       struct pcs_message_costs *costs)
{
    const struct pcs_calibration *calibration = &network->calibration;
    const double sent = (double)(bytes + PCS_SMPI_ENVELOPE_BYTES);

    *costs = (struct pcs_message_costs){
        .send_s = overhead_s(calibration->send, (double)bytes),
        .receive_s = overhead_s(calibration->receive, (double)bytes),
        .latency_factor = pcs_section_find(calibration->latency, sent)->value,
        .bandwidth_factor = pcs_section_find(calibration->bandwidth, sent)->value,
        .most_bytes_per_s = INFINITY,
    };
    if (way != PCS_WAY_ANY)
        find_line(way == PCS_WAY_INSIDE ? &network->layout.spec.inside
                                        : &network->layout.spec.between,
                  network->layout.charged[network->partition][way], (double)bytes, costs);
}

static double add_transfer_s(double seconds, const struct pcs_path *path,
                             const struct pcs_message_costs *costs, size_t bytes)
{
    return seconds + costs->latency_s + path->latency_s * costs->latency_factor +
           (double)(bytes + PCS_SMPI_ENVELOPE_BYTES) /
               (fmin(path->bytes_per_s, costs->most_bytes_per_s) * costs->bandwidth_factor);
}

double pcs_network_message_s(const struct pcs_network *network, int from, int to, size_t bytes)
{
    const struct pcs_path path = pcs_network_path(network, from, to);
    struct pcs_message_costs costs;

    pcs_network_costs(network, pcs_network_way(network, from, to), bytes, &costs);
    const double ends_s =
        bytes < pcs_network_eager_below(network) ? costs.send_s + costs.receive_s : 0;
    return add_transfer_s(ends_s, &path, &costs, bytes);
}

double pcs_network_transfer_s(const struct pcs_network *network, int from, int to, size_t bytes)
{
    const struct pcs_path path = pcs_network_path(network, from, to);
    struct pcs_message_costs costs;

    pcs_network_costs(network, pcs_network_way(network, from, to), bytes, &costs);
    return add_transfer_s(0, &path, &costs, bytes);
}

size_t pcs_network_eager_below(const struct pcs_network *network)
{
    return (size_t)network->calibration.eager_below;
}

bool pcs_network_is_in_order(const struct pcs_network *network)
{
    return network->calibration.is_in_order;
}

double pcs_network_weight(const struct pcs_network *network)
{
    return network->calibration.weighs_latency_only ? 0
                                                    : PCS_SMPI_WEIGHT / network->layout.spec.scale;
}
