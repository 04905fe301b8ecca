#include "sim/run/estimate/oversubscription.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "platforms/network.h"

/* Larger jobs are judged by so many ranks, which keeps an estimate cheap. */
#define SAMPLED_RANKS 4096

struct sample {
    const struct pcs_network *network;
    const struct pcs_link *links;
    int links_n, ranks;
    const int *places;
    double *demands; /* of each link */
};

static struct pcs_route route_of(const struct sample *s, int rank, int distance)
{
    struct pcs_route route;
    pcs_network_shared_route(s->network, s->places[rank], s->places[(rank + distance) % s->ranks],
                             &route);
    return route;
}

/* Every rank sends to the one that is @p distance ahead of it, at the rate of its own link. */
static double measure_shift(const struct sample *s, int distance)
{
    double sum = 0;
    memset(s->demands, 0, (size_t)s->links_n * sizeof *s->demands);
    for (int rank = 0; rank < s->ranks; rank++) {
        const struct pcs_route route = route_of(s, rank, distance);
        for (int i = 0; i < route.links_n; i++)
            s->demands[route.links[i]] += s->links[route.links[0]].bytes_per_s;
    }
    for (int rank = 0; rank < s->ranks; rank++) {
        const struct pcs_route route = route_of(s, rank, distance);
        double most = 1;
        for (int i = 0; i < route.links_n; i++) {
            const struct pcs_link *link = &s->links[route.links[i]];
            if (link->is_shared)
                most = fmax(most, s->demands[route.links[i]] / link->bytes_per_s);
        }
        sum += most;
    }
    return sum / s->ranks;
}

static double measure(struct sample *s, bool is_ring)
{
    s->links = pcs_network_links(s->network, &s->links_n);
    s->demands = malloc((size_t)s->links_n * sizeof *s->demands);
    if (!s->demands)
        return 1;
    double mean = measure_shift(s, 1);
    if (!is_ring)
        mean = (mean + measure_shift(s, (int)sqrt(s->ranks)) + measure_shift(s, s->ranks / 2)) / 3;
    free(s->demands);
    return mean;
}

double pcs_estimate_oversubscription(const struct pcs_scenario *scaled)
{
    const struct pcs_platform_spec *platform = &scaled->platform;
    if (platform->model == PCS_PLATFORM_GPUS && platform->taper <= 1 &&
        platform->node_bytes_per_s <= 0)
        return 1;
    const int ranks = scaled->ranks < SAMPLED_RANKS ? scaled->ranks : SAMPLED_RANKS;
    struct pcs_network *network = pcs_network_create(platform, ranks);
    int *places = network ? pcs_placement_places(platform, scaled->placement, ranks) : NULL;
    struct sample sample = {.network = network, .ranks = ranks, .places = places};
    const double mean =
        places ? measure(&sample, scaled->collective.schedule == PCS_SCHEDULE_RING) : 1;
    free(places);
    pcs_network_destroy(network);
    return mean;
}
