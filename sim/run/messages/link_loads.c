#include "sim/run/messages/link_loads.h"

#include <math.h>
#include <stdlib.h>

#include "platforms/links.h"

struct pcs_link_load {
    uint64_t bytes;
    double wire_bytes; /* that the link carries for them, with the protocol's overhead */
    int flows, peak_flows;
    double lost_s[PCS_LOSS_CAUSES];
};

bool pcs_link_loads_init(struct pcs_link_loads *loads, const struct pcs_network *network, int scale)
{
    int links_n;
    pcs_network_links(network, &links_n);
    *loads = (struct pcs_link_loads){network, scale > 1 ? scale : 1,
                                     calloc((size_t)links_n, sizeof *loads->links)};
    return loads->links;
}

void pcs_link_loads_fini(struct pcs_link_loads *loads)
{
    free(loads->links);
}

static struct pcs_link_loss find_degradation(const struct pcs_network *network,
                                             const struct pcs_route *route, double wire_bytes,
                                             double most_bytes_per_s)
{
    int links_n;
    const struct pcs_link *links = pcs_network_links(network, &links_n);
    struct pcs_link_loss loss = {.link = route->links[0], .cause = PCS_LOSS_DEGRADATION};
    double rate = most_bytes_per_s, nominal_rate = most_bytes_per_s;
    for (int i = 0; i < route->links_n; i++) {
        const struct pcs_link *link = &links[route->links[i]];
        if (link->bytes_per_s < rate) {
            rate = link->bytes_per_s;
            loss.link = route->links[i];
        }
        nominal_rate = fmin(nominal_rate, link->nominal_bytes_per_s);
    }
    loss.lost_s = rate < nominal_rate ? wire_bytes / rate - wire_bytes / nominal_rate : 0;
    return loss;
}

struct pcs_link_loss pcs_link_loads_start(struct pcs_link_loads *loads, int from, int to,
                                          int partition, size_t sent_bytes, uint64_t bytes)
{
    struct pcs_message_costs costs;
    struct pcs_route route;
    pcs_network_costs(pcs_network_of_partition(loads->network, partition),
                      pcs_network_way(loads->network, from, to), sent_bytes, &costs);
    pcs_network_shared_route(loads->network, from, to, &route);
    const double wire_bytes =
        (double)(sent_bytes + PCS_SMPI_ENVELOPE_BYTES) / costs.bandwidth_factor;
    for (int i = 0; i < route.links_n; i++) {
        struct pcs_link_load *link = &loads->links[route.links[i]];
        link->bytes += bytes;
        link->wire_bytes += wire_bytes;
        if (++link->flows > link->peak_flows)
            link->peak_flows = link->flows;
    }
    return find_degradation(loads->network, &route, wire_bytes, costs.most_bytes_per_s);
}

void pcs_link_loads_end(struct pcs_link_loads *loads, int from, int to)
{
    struct pcs_route route;
    pcs_network_shared_route(loads->network, from, to, &route);
    for (int i = 0; i < route.links_n; i++)
        loads->links[route.links[i]].flows--;
}

void pcs_link_loads_charge(struct pcs_link_loads *loads, const struct pcs_link_loss *loss)
{
    loads->links[loss->link].lost_s[loss->cause] += loss->lost_s;
}

void pcs_link_loads_tell(const struct pcs_link_loads *loads, const struct pcs_recorder *recorder)
{
    int links_n;
    const struct pcs_link *links = pcs_network_links(loads->network, &links_n);
    for (int i = 0; i < links_n; i++) {
        if (!links[i].is_shared)
            continue;
        const struct pcs_link_name name = pcs_network_link_name(loads->network, i);
        const struct pcs_link_load *load = &loads->links[i];
        const struct pcs_link_load_row row = {.link = name.text,
                                              .link_class = name.link_class,
                                              .bytes = load->bytes,
                                              .peak_flows = load->peak_flows,
                                              .load_s = load->wire_bytes / links[i].bytes_per_s,
                                              .bytes_per_s = links[i].bytes_per_s * loads->scale,
                                              .nominal_bytes_per_s =
                                                  links[i].nominal_bytes_per_s * loads->scale,
                                              .contention_s = load->lost_s[PCS_LOSS_CONTENTION],
                                              .degradation_s = load->lost_s[PCS_LOSS_DEGRADATION]};
        pcs_recorder_tell(recorder, &(struct pcs_trace_row){.file = PCS_FILE_LINKS, .link = row});
    }
}
