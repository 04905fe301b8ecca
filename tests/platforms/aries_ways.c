/*
 * Aries, rendering minimal: each pair of hosts of small machines, and pairs of a large one, take
 * the links that the rules of docs/reference/platforms.md give. The rules are worked out here once
 * more, with names of links; a link of the network has the same name on all ways.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>
#include <stdlib.h>
#include <string.h>

#include "platforms/model.h"

/* Groups, chassis, routers, nodes, blue links. */
struct machine {
    int G, C, R, N, B;
};

struct way {
    int n;
    char names[PCS_ROUTE_LINKS_MAX][32];
};

static void add(struct way *way, const char *format, int a, int b, int c, int d, const char *lane)
{
    char *name = way->names[way->n++];
    const int length = snprintf(name, sizeof way->names[0], format, a, b, c, d);

    snprintf(name + length, sizeof way->names[0] - (size_t)length, " %s", lane);
}

static int least(int a, int b)
{
    return a < b ? a : b;
}

static int most(int a, int b)
{
    return a > b ? a : b;
}

static void green(struct way *way, int g, int c, int s, int t)
{
    if (s != t)
        add(way, "green %d %d %d %d", g, c, least(s, t), most(s, t), s < t ? "up" : "down");
}

static void black(struct way *way, int g, int s, int c, int d)
{
    if (c != d)
        add(way, "black %d %d %d %d", g, s, least(c, d), most(c, d), c < d ? "up" : "down");
}

/* The corner of a pair is in the chassis of its lower router when the sum is even. */
static void inside(struct way *way, int g, int c, int s, int d, int t)
{
    const bool is_low = (c + d + s + t) % 2 == 0;

    if (is_low == (c < d)) {
        green(way, g, c, s, t);
        black(way, g, t, c, d);
    } else {
        black(way, g, s, c, d);
        green(way, g, d, s, t);
    }
}

static struct way way_of(const struct machine *m, int a, int b)
{
    struct way way = {0};
    const int g = a / (m->C * m->R * m->N), h = b / (m->C * m->R * m->N);
    const int c = a / (m->R * m->N) % m->C, d = b / (m->R * m->N) % m->C;
    const int s = a / m->N % m->R, t = b / m->N % m->R;
    const int cable = c % least(m->B, m->C);
    const int out = (h < g ? h : h - 1) % m->R, in = (g < h ? g : g - 1) % m->R;

    add(&way, "node %d", a, 0, 0, 0, "up");
    if (g == h) {
        inside(&way, g, c, s, d, t);
    } else {
        inside(&way, g, c, s, cable, out);
        add(&way, "blue %d %d %d", least(g, h), most(g, h), cable, 0, g < h ? "up" : "down");
        inside(&way, h, cable, in, d, t);
    }
    add(&way, "node %d", b, 0, 0, 0, "down");
    return way;
}

/* Each class of link has its own figures: 10.2, 10.5, 15.75 GB/s and 4.922 a blue link. */
static void check_figures(const struct machine *m, const char *name, const struct pcs_link *link)
{
    const int cables = least(m->B, m->C), cable = atoi(strrchr(name, ' ') - 1);
    const int links = m->B / cables + (cable < m->B % cables);
    const double gb_per_s = *name == 'n'                     ? 10.2
                            : *name == 'g'                   ? 10.5
                            : strncmp(name, "black", 5) == 0 ? 15.75
                                                             : 4.922 * links;
    const double latency_ns = *name == 'n' ? 400 : strncmp(name, "blue", 4) == 0 ? 300 : 100;

    cr_assert(epsilon_eq(dbl, link->bytes_per_s / 1e9, gb_per_s, 1e-9), "%s", name);
    cr_assert(epsilon_eq(dbl, link->latency_s * 1e9, latency_ns, 1e-9), "%s", name);
}

static int compare(const void *a, const void *b)
{
    return strcmp(a, b);
}

static void walk(struct machine m)
{
    const struct pcs_platform_spec spec = {.model = PCS_PLATFORM_ARIES,
                                           .rendering = PCS_RENDERING_MINIMAL,
                                           .groups = m.G,
                                           .chassis = m.C,
                                           .routers = m.R,
                                           .nodes = m.N,
                                           .blue_links = m.B};
    const int hosts = m.G * m.C * m.R * m.N;
    const bool is_small = hosts < 200;
    struct pcs_network *network = pcs_network_create(&spec, hosts);
    char(*names)[32] = calloc((size_t)network->links_n, sizeof *names);

    for (int i = 0; i < (is_small ? hosts * hosts : 100000); i++) {
        const int from = is_small ? i / hosts : (int)(i * 2741L % hosts);
        const int to = is_small ? i % hosts : (int)((i * 5087L + 1) % hosts);
        const struct way way = way_of(&m, from, to);
        struct pcs_route route;
        if (from == to)
            continue;
        pcs_network_route(network, from, to, &route);
        cr_assert(eq(int, route.links_n, way.n), "from %d to %d", from, to);
        for (int l = 0; l < way.n; l++) {
            char *name = names[route.links[l]];
            if (!*name) {
                strcpy(name, way.names[l]);
                check_figures(&m, name, &network->links[route.links[l]]);
            }
            cr_assert(eq(str, name, (char *)way.names[l]), "from %d to %d", from, to);
        }
    }
    /* No two links have one name. */
    qsort(names, (size_t)network->links_n, sizeof *names, compare);
    for (int i = 1; i < network->links_n; i++)
        cr_assert(ne(int, *names[i] && strcmp(names[i], names[i - 1]) == 0, 1), "%s", names[i]);
    free(names);
    pcs_network_destroy(network);
}

Test(aries_ways, by_the_rules)
{
    walk((struct machine){5, 2, 3, 2, 2}); /* more groups than slots */
    walk((struct machine){2, 3, 4, 2, 7}); /* cables of 3, 2 and 2 links */
    walk((struct machine){3, 4, 2, 1, 2}); /* fewer links than chassis */
    walk((struct machine){1, 3, 5, 2, 1});
    walk((struct machine){7, 1, 2, 1, 2});    /* one chassis */
    walk((struct machine){20, 6, 16, 4, 24}); /* Piz Daint's size */
}
