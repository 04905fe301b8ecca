#include "platforms/simgrid/elements.h"

#define BANDWIDTH "\"%.0fBps\""
#define LATENCY "\"%.10gns\""

/* The fourth link of the kind green is "green-3". A sum of links has its name in the results. */
static void write_link_name(const struct pcs_network *network, int link, FILE *out)
{
    const struct pcs_link_set *set = network->layout.links;

    while (link >= set->first + set->n)
        set++;
    const char *prefix = pcs_link_set_prefix(&network->layout, set);
    if (set->merged > 0)
        fputs(pcs_network_link_name(network, 2 * link).text, out);
    else if (prefix)
        fprintf(out, "%s-%d", prefix, link - set->first);
    else
        fprintf(out, "link-%d", link);
}

void pcs_elements_write_links(const struct pcs_network *network, FILE *out)
{
    fputs("    <zone id=\"links\" routing=\"Full\">\n"
          /* SimGrid wants a link on each route, also between hosts on one switch. */
          "      <link id=\"switch\" bandwidth=\"1e18Bps\" latency=\"0s\" "
          "sharing_policy=\"FATPIPE\"/>\n",
          out);
    for (const struct pcs_link_set *set = network->layout.links + 1; set->name; set++) {
        for (int i = 0; i < set->n; i++) {
            const struct pcs_link *link = &network->links[pcs_link_row(set, i, true)];
            if (!link->is_shared)
                continue;
            fputs("      <link id=\"", out);
            write_link_name(network, set->first + i, out);
            fprintf(out,
                    "\" bandwidth=" BANDWIDTH " latency=" LATENCY
                    " sharing_policy=\"SPLITDUPLEX\"/>\n",
                    link->bytes_per_s, link->latency_s * 1e9);
        }
    }
    fputs("    </zone>\n", out);
}

/* SimGrid wants a speed and cores, on which no result depends. */
void pcs_elements_write_cluster(const struct pcs_network *network, int number, int hosts, FILE *out)
{
    const struct pcs_layout *layout = &network->layout;
    const struct pcs_link *own = &network->links[pcs_link_row(layout->links, number * hosts, true)];
    const struct pcs_link *loopback = &network->links[network->links_n - 1];
    const int end = (number + 1) * hosts;

    fprintf(out,
            "      <cluster id=\"s%d\" prefix=\"%s\" suffix=\"\" radical=\"%d-%d\" "
            "speed=\"500Gf\" core=\"12\" bw=" BANDWIDTH " lat=" LATENCY
            " sharing_policy=\"SPLITDUPLEX\" loopback_bw=" BANDWIDTH " loopback_lat=" LATENCY " ",
            number, network->model->host_prefix, number * hosts,
            (end < layout->hosts ? end : layout->hosts) - 1, own->bytes_per_s,
            *layout->topology ? layout->topology_latency_ns : own->latency_s * 1e9,
            loopback->bytes_per_s, loopback->latency_s * 1e9);
    if (layout->spec.node_bytes_per_s > 0)
        fprintf(out, "limiter_link=" BANDWIDTH " ",
                network->links[network->first_limit].bytes_per_s);
    if (*layout->topology)
        fprintf(out, "%s/>\n", layout->topology);
    else
        fprintf(out, "router_id=\"s%d-gw\"/>\n", number);
}

void pcs_elements_write_hops(const struct pcs_network *network, const struct pcs_route *route,
                             int first, int end, FILE *out)
{
    for (int i = first; i < end; i++) {
        fputs("<link_ctn id=\"", out);
        write_link_name(network, route->links[i] / 2, out);
        fprintf(out, "\" direction=\"%s\"/>", route->links[i] % 2 ? "DOWN" : "UP");
    }
    if (first == end)
        fputs("<link_ctn id=\"switch\"/>", out);
}
