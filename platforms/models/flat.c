/*
 * One switch that all hosts hang on: no congestion but on the hosts' own links. The network of
 * alpha-beta formulas, and what a result looks like when topology plays no part.
 */
#include "platforms/model.h"

static int lay_out(struct pcs_layout *layout, struct pcs_error *error)
{
    const struct pcs_links *links = pcs_links(layout->spec.links);

    (void)error;
    layout->hosts = layout->router = layout->group = layout->switch_hosts = layout->nodes;
    pcs_layout_add(layout, "node", PCS_LINK_NONE, layout->hosts, links->mb_per_s,
                   links->latency_ns + links->adapter_ns);
    layout->bisection_mb_per_s = (double)(layout->hosts / 2) * links->mb_per_s;
    snprintf(layout->title, sizeof layout->title,
             "One switch: %d nodes. No congestion inside the network.", layout->hosts);
    return 0;
}

const struct pcs_model pcs_model_flat = {.host_prefix = "node-", .lay_out = lay_out};
