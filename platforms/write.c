/*
 * The network as a platform file for SimGrid.
 *
 * Hosts that share all ways but their own links are a <cluster>, and each two clusters have a route
 * with the links that the model says. Where there would be too many routes, a group of clusters is
 * a zone: then there is a route from each cluster to the switch of another group that a message
 * comes to, and from there the routes inside that group go on.
 *
 * <config> has the whole calibration, so that a smpirun line typed by hand gives the same times. It
 * has to stand before the zones, links before the routes that use them.
 */
#include <errno.h>

#include "platforms/model.h"

#define ROUTES_MAX 4000000

/* ---- settings ---------------------------------------------------------------------------------
 */

static void write_sections(const char *key, const struct pcs_section sections[], bool is_time,
                           FILE *out)
{
    fprintf(out, "    <prop id=\"%s\" value=\"", key);
    for (int i = 0; i < PCS_SECTIONS_MAX && (i == 0 || sections[i].above > 0); i++) {
        fprintf(out, "%s%ld:%.10g", i ? ";" : "", sections[i].above, sections[i].value);
        if (is_time)
            fprintf(out, ":%.10g", sections[i].per_byte);
    }
    fputs("\"/>\n", out);
}

static void write_settings(const struct pcs_network *network, FILE *out)
{
    const struct pcs_calibration *calibration = &network->calibration;

    fprintf(out,
            "  <config id=\"smpi\">\n"
            /* 5 % of each flow on the way back: wrong for links that have a lane each way. */
            "    <prop id=\"network/crosstraffic\" value=\"0\"/>\n"
            /* Cap gamma / (2 latency): far above every bandwidth here, so never active. */
            "    <prop id=\"network/TCP-gamma\" value=\"1e12\"/>\n"
            "    <prop id=\"network/weight-S\" value=\"%.17g\"/>\n"
            /* Compute time comes from the workload; the machine at hand must not count. */
            "    <prop id=\"smpi/simulate-computation\" value=\"no\"/>\n"
            /* Any number of ranks, log2 P rounds; SMPI's default is linear in P. */
            "    <prop id=\"smpi/barrier\" value=\"ompi_bruck\"/>\n"
            "    <prop id=\"smpi/async-small-thresh\" value=\"%ld\"/>\n"
            "    <prop id=\"smpi/send-is-detached-thresh\" value=\"%ld\"/>\n",
            pcs_network_weight(network), calibration->eager_below, calibration->eager_below);
    fputs(PCS_PLATFORM_ALLREDUCE_LINE, out);
    write_sections("smpi/os", calibration->send, true, out);
    write_sections("smpi/ois", calibration->send, true, out);
    write_sections("smpi/or", calibration->receive, true, out);
    write_sections("smpi/lat-factor", calibration->latency, false, out);
    write_sections("smpi/bw-factor", calibration->bandwidth, false, out);
    fputs("  </config>\n", out);
}

/* ---- links and clusters -----------------------------------------------------------------------
 */

#define BANDWIDTH "\"%.0fBps\""
#define LATENCY "\"%.10gns\""

/** As "green-3": the fourth of its kind. */
static void write_link_name(const struct pcs_network *network, int link, FILE *out)
{
    const struct pcs_link_set *set = network->layout.links;

    while (link >= set->first + set->n)
        set++;
    fprintf(out, "%s-%d", pcs_link_kinds[set->kind].name, link - set->first);
}

/** All links but the hosts' own, in a zone without hosts. */
static void write_links(const struct pcs_network *network, FILE *out)
{
    const struct pcs_link_set *set = network->layout.links + 1;

    fputs("    <zone id=\"links\" routing=\"Full\">\n"
          /* SimGrid wants a link on each route, also between hosts on one switch. */
          "      <link id=\"switch\" bandwidth=\"1e18Bps\" latency=\"0s\" "
          "sharing_policy=\"FATPIPE\"/>\n",
          out);
    for (; set->name; set++) {
        for (int i = 0; i < set->n; i++) {
            const struct pcs_link *link = &network->links[pcs_link_row(set, i, true)];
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

/** Hosts on one switch; or all of them, in a topology of SimGrid's. No result depends on speed and
 * cores, which SimGrid wants. */
static void write_cluster(const struct pcs_network *network, int number, int hosts, FILE *out)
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
            (end < layout->hosts ? end : layout->hosts) - 1, own->bytes_per_s, own->latency_s * 1e9,
            loopback->bytes_per_s, loopback->latency_s * 1e9);
    if (layout->spec.node_bytes_per_s > 0)
        fprintf(out, "limiter_link=" BANDWIDTH " ",
                network->links[network->first_limit].bytes_per_s);
    if (*layout->topology)
        fprintf(out, "%s/>\n", layout->topology);
    else
        fprintf(out, "router_id=\"s%d-gw\"/>\n", number);
}

/* ---- routes -----------------------------------------------------------------------------------
 */

/** From switch to switch. @p kind is SimGrid's element, @p to what the route leads to. */
static void write_route(const struct pcs_network *network, const char *kind, int from,
                        const char *to, int landing, FILE *out)
{
    const int hosts = network->layout.switch_hosts;
    struct pcs_route route;

    pcs_network_route(network, from * hosts, landing * hosts, &route);
    fprintf(out, "      <%s src=\"s%d\" dst=\"%s\" gw_src=\"s%d-gw\" gw_dst=\"s%d-gw\"%s>", kind,
            from, to, from, landing, *kind == 'z' ? " symmetrical=\"NO\"" : "");
    for (int i = 1; i < route.links_n - 1; i++) {
        fputs("<link_ctn id=\"", out);
        write_link_name(network, route.links[i] / 2, out);
        fprintf(out, "\" direction=\"%s\"/>", route.links[i] % 2 ? "DOWN" : "UP");
    }
    if (route.links_n == 2)
        fputs("<link_ctn id=\"switch\"/>", out);
    fprintf(out, "</%s>\n", kind);
}

/** Clusters with a route for each two. */
static void write_zone(const struct pcs_network *network, int first, int end, FILE *out)
{
    char name[16];

    for (int from = first; from < end; from++)
        write_cluster(network, from, network->layout.switch_hosts, out);
    for (int from = first; from < end; from++) {
        for (int to = first; to < end; to++) {
            snprintf(name, sizeof name, "s%d", to);
            if (from != to)
                write_route(network, "zoneRoute", from, name, to, out);
        }
    }
}

/** The switch that messages to a group come to: the least links lead there. */
static int find_landing(const struct pcs_network *network, int from, int first, int end)
{
    const int hosts = network->layout.switch_hosts;
    int landing = first, least = PCS_ROUTE_LINKS_MAX + 1;
    struct pcs_route route;

    for (int to = first; to < end; to++) {
        pcs_network_route(network, from * hosts, to * hosts, &route);
        if (route.links_n < least) {
            least = route.links_n;
            landing = to;
        }
    }
    return landing;
}

static void write_groups(const struct pcs_network *network, int switches, int of_group, FILE *out)
{
    char name[16];

    for (int first = 0; first < switches; first += of_group) {
        fprintf(out, "    <zone id=\"g%d\" routing=\"Full\">\n", first / of_group);
        write_zone(network, first, first + of_group, out);
        fputs("    </zone>\n", out);
    }
    for (int from = 0; from < switches; from++) {
        for (int first = 0; first < switches; first += of_group) {
            snprintf(name, sizeof name, "g%d", first / of_group);
            if (from / of_group != first / of_group)
                write_route(network, "bypassZoneRoute", from, name,
                            find_landing(network, from, first, first + of_group), out);
        }
    }
}

/* ---- the file ---------------------------------------------------------------------------------
 */

const char *pcs_platform_lack(const struct pcs_platform_spec *spec)
{
    if (spec->model == PCS_PLATFORM_GPUS)
        return "SimGrid's SMPI has one table of times for all links, and GPU clusters have one for "
               "each class of ways";
    if (spec->model == PCS_PLATFORM_FAT_TREE && spec->node_bytes_per_s > 0)
        return "SimGrid cannot simulate platform.node_bandwidth on a fat tree: its limiter_link "
               "aborts there, or also throttles the switches";
    return NULL;
}

static int write_network(struct pcs_network *network, FILE *out)
{
    struct pcs_layout *layout = &network->layout;

    pcs_fill(&layout->switch_hosts, 1);
    const int switches = (layout->hosts - 1) / layout->switch_hosts + 1;
    const int of_group = layout->has_landings ? layout->group / layout->switch_hosts : switches;
    if (!*layout->topology && (double)switches * of_group > ROUTES_MAX) {
        errno = EFBIG;
        return -1;
    }
    write_settings(network, out);
    fputs("  <zone id=\"network\" routing=\"Full\">\n", out);
    if (*layout->topology) {
        write_cluster(network, 0, layout->hosts, out);
    } else {
        if (switches > 1)
            write_links(network, out);
        if (layout->has_landings)
            write_groups(network, switches, of_group, out);
        else
            write_zone(network, 0, switches, out);
    }
    fputs("  </zone>\n", out);
    return 0;
}

int pcs_platform_write(const struct pcs_platform_spec *spec, int ranks, FILE *out)
{
    struct pcs_network *network = pcs_network_create(spec, ranks);

    if (!network)
        return -1;
    fprintf(
        out,
        "<?xml version='1.0'?>\n"
        "<!DOCTYPE platform SYSTEM \"https://simgrid.org/simgrid.dtd\">\n"
        "<!-- %s\n     Written by pcollsim for %d ranks; docs/networks.md has the sources of the "
        "numbers.",
        network->layout.title, ranks);
    if (spec->scale > 1)
        fprintf(out, "\n     %d times slower, for messages as much shorter.", spec->scale);
    fputs(" -->\n<platform version=\"4.1\">\n", out);
    const int rc = write_network(network, out);
    fputs("</platform>\n", out);
    pcs_network_destroy(network);
    return rc < 0 || fflush(out) != 0 || ferror(out) ? -1 : 0;
}
