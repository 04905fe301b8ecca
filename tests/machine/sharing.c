/*
 * Random flows on random networks. After every update of the rates, no link is overloaded, and each
 * flow is at its own limit or has the highest level on a full link. Only the max-min fair rates
 * meet both conditions.
 */
#include <math.h>
#include <stdlib.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>
#include <gsl/gsl_rng.h>

#include "sim/machine/built_in/sharing.h"
#include "tests/helpers/below.h"

#define NETWORKS 300
#define FLOWS 400
#define TOLERANCE 1e-8

struct trial {
    struct pcs_traffic traffic; /* first: it leads to its trial */
    int seed, arrived;
    long limited, bundled; /* how often a flow was seen below its limit, and as a bundle */
    struct start {
        struct pcs_event event; /* first */
        struct pcs_flow *flow;
        int from, to;
        size_t bytes;
    } starts[FLOWS];
};

static struct pcs_platform_spec draw_tree(gsl_rng *rng)
{
    struct pcs_platform_spec spec = {.model = PCS_PLATFORM_FAT_TREE, .leaf_hosts = 8};
    spec.links = below(rng, 2) ? PCS_LINKS_EDR : PCS_LINKS_10GBE;
    spec.levels = 2 + below(rng, 2);
    spec.taper = 1 << below(rng, 4);
    spec.background = below(rng, 2) ? PCS_LINK_LEAF_UP : PCS_LINK_NONE;
    spec.background_share = 0.4;
    spec.background_spread = 0.3;
    return spec;
}

static struct pcs_platform_spec draw_dragonfly(gsl_rng *rng)
{
    struct pcs_platform_spec spec = {
        .model = PCS_PLATFORM_ARIES, .groups = 4, .chassis = 2, .routers = 4, .nodes = 2};
    spec.rendering = below(rng, 3) ? PCS_RENDERING_MINIMAL : PCS_RENDERING_SPREAD;
    spec.blue_links = 1 + below(rng, 4);
    spec.reduced = PCS_LINK_BLUE;
    spec.reduced_links = 2;
    spec.reduced_to = 0.001 + 0.5 * gsl_rng_uniform(rng);
    return spec;
}

static struct pcs_platform_spec draw_gpus(gsl_rng *rng)
{
    struct pcs_platform_spec spec = {.model = PCS_PLATFORM_GPUS,
                                     .gpus = 4,
                                     .ranks_per_node = 4,
                                     .leaf_hosts = 2,
                                     .inside = {2, {{1e-6, 2e10}, {5e-6, 2e11}}},
                                     .between = {2, {{5e-6, 1e9 / 3}, {2e-5, 0}}}};
    spec.taper = 1 + below(rng, 5);
    spec.between.lines[1].bytes_per_s = 1e9 + 4e10 * gsl_rng_uniform(rng);
    return spec;
}

static struct pcs_platform_spec draw_network(gsl_rng *rng, int seed)
{
    struct pcs_platform_spec spec = seed % 3 == 0   ? draw_tree(rng)
                                    : seed % 3 == 1 ? draw_dragonfly(rng)
                                                    : draw_gpus(rng);
    spec.seed = (uint64_t)seed;
    if (below(rng, 2))
        spec.node_bytes_per_s = 1e9 + 2e10 * gsl_rng_uniform(rng);
    return spec;
}

/* ---- the conditions -------------------------------------------------------------------------- */

static double load_of(const struct pcs_wire *wire)
{
    double load = 0;
    for (const struct pcs_lane *lane = wire->lanes; lane; lane = lane->next)
        load += lane->flow->rate;
    return load / wire->bytes_per_s;
}

static bool is_bottleneck(const struct pcs_wire *wire, const struct pcs_flow *flow)
{
    for (const struct pcs_lane *lane = wire->lanes; lane; lane = lane->next)
        if (lane->flow->rate / lane->flow->weight > flow->rate / flow->weight * (1 + TOLERANCE))
            return false;
    return load_of(wire) >= 1 - TOLERANCE;
}

static bool has_its_rate(struct trial *t, const struct pcs_flow *flow)
{
    t->bundled += flow->members_n > 1;
    if (flow->rate >= flow->most * (1 - TOLERANCE))
        return flow->rate <= flow->most * (1 + TOLERANCE);
    t->limited++;
    for (int i = 0; i < flow->lanes_n; i++)
        if (is_bottleneck(flow->lanes[i].wire, flow))
            return true;
    return false;
}

static void settle_and_check(struct pcs_kernel *kernel)
{
    struct trial *t = (struct trial *)kernel;
    int links_n;
    pcs_sharing_settle(kernel);
    pcs_network_links(t->traffic.network, &links_n);
    for (const struct pcs_wire *wire = t->traffic.wires; wire < t->traffic.wires + links_n;
         wire++) {
        if (load_of(wire) > 1 + TOLERANCE)
            cr_fatal("seed %d at %g s: a link has the load %.12g", t->seed, kernel->now,
                     load_of(wire));
        for (const struct pcs_lane *lane = wire->lanes; lane; lane = lane->next)
            if (lane == lane->flow->lanes && !has_its_rate(t, lane->flow))
                cr_fatal("seed %d at %g s: a flow has no bottleneck", t->seed, kernel->now);
    }
}

/* ---- the flows ------------------------------------------------------------------------------- */

static void start_flow(struct pcs_kernel *kernel, struct pcs_event *event)
{
    struct pcs_traffic *traffic = (struct pcs_traffic *)kernel;
    const struct start *s = (struct start *)event;
    struct pcs_message_costs costs;
    pcs_network_costs(traffic->network, pcs_network_way(traffic->network, s->from, s->to), s->bytes,
                      &costs);
    pcs_traffic_start(traffic, s->flow, s->from, s->to, (double)s->bytes, &costs);
}

static void arrive(struct pcs_traffic *traffic, struct pcs_flow *flow)
{
    (void)flow;
    ((struct trial *)traffic)->arrived++;
}

/* Some trials have ties, and some have few routes, which makes the machine form bundles. */
static void plan_flows(struct trial *t, gsl_rng *rng, int places)
{
    const bool has_ties = below(rng, 2);
    const int routes = below(rng, 3) ? FLOWS : 8;
    for (int i = 0; i < FLOWS; i++) {
        struct start *s = &t->starts[i];
        s->event.happen = start_flow;
        s->flow = calloc(1, t->traffic.flow_bytes);
        s->from = i < routes ? below(rng, places) : t->starts[i % routes].from;
        s->to = i < routes ? below(rng, places) : t->starts[i % routes].to;
        s->bytes = has_ties ? (size_t)1 << 20 << below(rng, 2)
                            : (size_t)exp2(10 + 14 * gsl_rng_uniform(rng));
        pcs_kernel_schedule(&t->traffic.kernel, &s->event,
                            1e-3 * (1 + (has_ties ? below(rng, 3) : 2 * gsl_rng_uniform(rng))));
    }
}

Test(sharing, rates_are_max_min_fair_after_every_update)
{
    gsl_rng *rng = gsl_rng_alloc(gsl_rng_mt19937);
    long limited = 0, bundled = 0;
    for (int seed = 1; seed <= NETWORKS; seed++) {
        gsl_rng_set(rng, (unsigned long)seed);
        const int places = 16 + below(rng, 49);
        const struct pcs_platform_spec spec = draw_network(rng, seed);
        struct pcs_network *network = pcs_network_create(&spec, places);
        struct trial *t = calloc(1, sizeof *t);
        cr_assert(network && t, "seed %d", seed);
        cr_assert(eq(int, pcs_traffic_init(&t->traffic, network, arrive), 0));
        t->seed = seed;
        t->traffic.kernel.settle = settle_and_check;
        plan_flows(t, rng, places);
        pcs_kernel_run(&t->traffic.kernel);
        cr_expect(eq(int, t->arrived, FLOWS), "seed %d", seed);
        limited += t->limited;
        bundled += t->bundled;
        pcs_traffic_fini(&t->traffic);
        for (int i = 0; i < FLOWS; i++)
            free(t->starts[i].flow);
        free(t);
        pcs_network_destroy(network);
    }
    cr_expect(gt(long, limited, 1000000));
    cr_expect(gt(long, bundled, 10000));
    gsl_rng_free(rng);
}
