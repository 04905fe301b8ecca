/*
 * A two-dimensional torus with dimension-order routing: all that a new network model needs.
 *
 * The test links it in place of the model `flat`. A model of the product would instead be called
 * pcs_model_torus, and have a line of its own in platforms/platform.h.
 */
#include <math.h>

#include "platforms/model.h"

enum { HOST_LINKS, ROW_LINKS, COLUMN_LINKS };

static int side_of(const struct pcs_layout *layout)
{
    return (int)ceil(sqrt(layout->nodes));
}

/* Link i of a dimension joins host i and its next neighbour. */
static int lay_out(struct pcs_layout *layout, struct pcs_error *)
{
    const struct pcs_links *links = pcs_links(layout->spec.links);
    const int side = side_of(layout);

    layout->hosts = side * side;
    layout->longest_route = 2 * (side / 2);
    layout->bisection_mb_per_s = 2.0 * side * links->mb_per_s;
    pcs_layout_add(layout, "node", PCS_LINK_NONE, layout->hosts, links->mb_per_s,
                   links->latency_ns + links->adapter_ns);
    /* Only links with a kind can carry background traffic. */
    pcs_layout_add(layout, "row", PCS_LINK_NONE, layout->hosts, links->mb_per_s, links->latency_ns);
    pcs_layout_add(layout, "column", PCS_LINK_GREEN, layout->hosts, links->mb_per_s,
                   links->latency_ns);
    snprintf(layout->title, sizeof layout->title, "Torus of %d by %d nodes.", side, side);
    return 0;
}

/** Take the shorter way around one dimension. @return the host where it ends */
static int walk(const struct pcs_layout *layout, int set, int at, int to, struct pcs_route *route)
{
    const int side = side_of(layout), stride = set == ROW_LINKS ? 1 : side;
    const int ahead = (to / stride % side - at / stride % side + side) % side;
    const bool is_up = 2 * ahead <= side;

    for (int left = is_up ? ahead : side - ahead; left > 0; left--) {
        const int position = at / stride % side;
        const int next = at + ((position + (is_up ? 1 : side - 1)) % side - position) * stride;
        pcs_route_add(route, &layout->links[set], is_up ? at : next, is_up);
        at = next;
    }
    return at;
}

static void between(const struct pcs_layout *layout, int from, int to, struct pcs_route *route)
{
    walk(layout, COLUMN_LINKS, walk(layout, ROW_LINKS, from, to, route), to, route);
}

const struct pcs_model pcs_model_flat = {
    .host_prefix = "node-", .lay_out = lay_out, .between = between};
