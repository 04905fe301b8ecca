/*
 * A fat tree for SimGrid in which every link may have a rate and a latency of its own.
 *
 * A route depends on the sender's leaf and on the receiver. Each host is therefore a zone, inside
 * the zone of its leaf, inside the zone of a block of leaves. Within a block there is a route from
 * each leaf to each host. Routes between blocks are cut in two after their first uplink: one part
 * leads from each leaf to each switch above it, and the other from each block to each host. SimGrid
 * joins the parts, because it resolves the way to the gateway of a bypass route like any other.
 * Both parts must be bypass routes: SimGrid 4.1 crashes if the gateway of an ordinary route lies in
 * a sibling of the sender's zone.
 *
 * A block is a pod. A tree without pods is divided into about as many blocks as a block has leaves,
 * which needs the fewest routes.
 */
#include <errno.h>
#include <math.h>

#include "platforms/simgrid/elements.h"

struct tree {
    const struct pcs_network *network;
    int hosts, leaf_hosts, block_hosts, uplinks;
    FILE *out;
};

/* SimGrid wants a link between a host's zone and its leaf. One link for all hosts would tie all
   flows together, and make SimGrid ten times slower. */
static void write_ports(const struct tree *tree)
{
    fputs("    <zone id=\"ports\" routing=\"Full\">\n", tree->out);
    for (int host = 0; host < tree->hosts; host++)
        fprintf(tree->out,
                "<link id=\"port-%d\" bandwidth=\"1e18Bps\" latency=\"0s\" "
                "sharing_policy=\"SPLITDUPLEX\"/>\n",
                host);
    fputs("    </zone>\n", tree->out);
}

/* The router of a leaf's first host stands for the leaf switch. */
static void write_leaf(const struct tree *tree, int first)
{
    const int end = first + tree->leaf_hosts;

    fprintf(tree->out, "    <zone id=\"l%d\" routing=\"Floyd\">\n", first / tree->leaf_hosts);
    for (int host = first; host < end; host++)
        pcs_elements_write_cluster(tree->network, host, 1, tree->out);
    for (int host = first + 1; host < end; host++)
        fprintf(tree->out,
                "<zoneRoute src=\"s%d\" dst=\"s%d\" gw_src=\"s%d-gw\" gw_dst=\"s%d-gw\">"
                "<link_ctn id=\"port-%d\" direction=\"UP\"/></zoneRoute>\n",
                host, first, host, first, host);
    fputs("    </zone>\n", tree->out);
}

/* At the end of a bypass route, SimGrid adds the route from this router to itself. That route is
   empty in a zone of the routing "Cluster", whereas "Full" would add a slow loopback link. */
static void write_switch(const struct tree *tree, int block, int uplink)
{
    fprintf(tree->out,
            "    <zone id=\"b%d-%d\" routing=\"Cluster\"><router id=\"b%d-%d-gw\"/></zone>\n",
            block, uplink, block, uplink);
}

/** Write the routes from a leaf to the switches above it, which are zones of its block. */
static void write_ways_up(const struct tree *tree, int from)
{
    const int block = from / tree->block_hosts, elsewhere = block == 0 ? tree->block_hosts : 0;
    struct pcs_route route;

    for (int uplink = 0; uplink < tree->uplinks; uplink++) {
        pcs_network_route(tree->network, from, elsewhere + uplink, &route);
        fprintf(tree->out,
                "<bypassZoneRoute src=\"l%d\" dst=\"b%d-%d\" gw_src=\"s%d-gw\" "
                "gw_dst=\"b%d-%d-gw\">",
                from / tree->leaf_hosts, block, uplink, from, block, uplink);
        pcs_elements_write_hops(tree->network, &route, 1, 2, tree->out);
        fputs("</bypassZoneRoute>\n", tree->out);
    }
}

/** Write the routes from a leaf to the hosts of its block, from @p first up to @p end. */
static void write_ways_in_block(const struct tree *tree, int from, int first, int end)
{
    struct pcs_route route;

    for (int to = first; to < end; to++) {
        if (to / tree->leaf_hosts == from / tree->leaf_hosts)
            continue;
        pcs_network_route(tree->network, from, to, &route);
        fprintf(tree->out,
                "<bypassZoneRoute src=\"l%d\" dst=\"s%d\" gw_src=\"s%d-gw\" gw_dst=\"s%d-gw\">",
                from / tree->leaf_hosts, to, from, to);
        pcs_elements_write_hops(tree->network, &route, 1, route.links_n - 1, tree->out);
        fputs("</bypassZoneRoute>\n", tree->out);
    }
}

static void write_block(const struct tree *tree, int first)
{
    const int block = first / tree->block_hosts;
    const int end =
        first + tree->block_hosts < tree->hosts ? first + tree->block_hosts : tree->hosts;
    const bool has_others = tree->hosts > tree->block_hosts;

    fprintf(tree->out, "    <zone id=\"b%d\" routing=\"Full\">\n", block);
    for (int leaf = first; leaf < end; leaf += tree->leaf_hosts)
        write_leaf(tree, leaf);
    for (int uplink = 0; has_others && uplink < tree->uplinks; uplink++)
        write_switch(tree, block, uplink);
    for (int leaf = first; has_others && leaf < end; leaf += tree->leaf_hosts)
        write_ways_up(tree, leaf);
    for (int leaf = first; leaf < end; leaf += tree->leaf_hosts)
        write_ways_in_block(tree, leaf, first, end);
    fputs("    </zone>\n", tree->out);
}

static void write_ways_from_block(const struct tree *tree, int from)
{
    const int block = from / tree->block_hosts;
    struct pcs_route route;

    for (int to = 0; to < tree->hosts; to++) {
        if (to / tree->block_hosts == block)
            continue;
        pcs_network_route(tree->network, from, to, &route);
        fprintf(tree->out,
                "<bypassZoneRoute src=\"b%d\" dst=\"s%d\" gw_src=\"b%d-%d-gw\" gw_dst=\"s%d-gw\">",
                block, to, block, to % tree->uplinks, to);
        pcs_elements_write_hops(tree->network, &route, 2, route.links_n - 1, tree->out);
        fputs("</bypassZoneRoute>\n", tree->out);
    }
}

int pcs_elements_write_tree(const struct pcs_network *network, FILE *out)
{
    const struct pcs_layout *layout = &network->layout;
    const int leaves = layout->hosts / layout->router;
    const int block_leaves =
        layout->spec.levels > 2 ? layout->group / layout->router : (int)ceil(sqrt(leaves));
    const int blocks = (leaves - 1) / block_leaves + 1;
    const struct tree tree = {.network = network,
                              .hosts = layout->hosts,
                              .leaf_hosts = layout->router,
                              .block_hosts = block_leaves * layout->router,
                              .uplinks = layout->tree_uplinks,
                              .out = out};

    if ((double)tree.hosts * (blocks + block_leaves) > PCS_FILE_ROUTES_MAX) {
        errno = EFBIG;
        return -1;
    }
    pcs_elements_write_links(network, out);
    write_ports(&tree);
    for (int first = 0; first < tree.hosts; first += tree.block_hosts)
        write_block(&tree, first);
    for (int first = 0; first < tree.hosts; first += tree.block_hosts)
        write_ways_from_block(&tree, first);
    return 0;
}
