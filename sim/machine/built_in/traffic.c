#include "sim/machine/built_in/traffic.h"

#include <math.h>
#include <stdlib.h>

#include "sim/machine/built_in/bundle.h"

/* Unlike fmin(), this compiles to one instruction. */
static double least(double a, double b)
{
    return b < a ? b : a;
}

/* ---- life -------------------------------------------------------------------------------------
 */

static void settle(struct pcs_kernel *kernel);

int pcs_traffic_init(struct pcs_traffic *traffic, const struct pcs_network *network,
                     void (*arrive)(struct pcs_traffic *traffic, struct pcs_flow *flow))
{
    int n;
    const struct pcs_link *links = pcs_network_links(network, &n);
    *traffic = (struct pcs_traffic){
        .kernel = {.settle = settle},
        .network = network,
        .wires = calloc((size_t)n, sizeof *traffic->wires),
        .flow_bytes = sizeof(struct pcs_flow) + PCS_ROUTE_LINKS_MAX * sizeof(struct pcs_lane),
        .arrive = arrive,
    };
    if (!traffic->wires)
        return -1;
    for (int i = 0; i < n; i++)
        traffic->wires[i] =
            (struct pcs_wire){.bytes_per_s = links[i].bytes_per_s,
                              .latency_s = links[i].latency_s,
                              .weight = pcs_network_weight(network) / links[i].bytes_per_s,
                              .is_shared = links[i].is_shared};
    return 0;
}

void pcs_traffic_fini(struct pcs_traffic *traffic)
{
    pcs_kernel_fini(&traffic->kernel);
    pcs_bundles_fini(traffic);
    free(traffic->wires);
}

/* ---- flows come and go ------------------------------------------------------------------------
 */

static void note_change(struct pcs_traffic *traffic, struct pcs_wire *wire)
{
    if (wire->is_changed)
        return;
    wire->is_changed = true;
    wire->next_changed = traffic->changed;
    traffic->changed = wire;
}

/* A link is full only when its flows could want more than there is, so that others are not asked.
 */
static bool could_be_full(const struct pcs_wire *wire)
{
    return (double)wire->demand > wire->bytes_per_s;
}

static void enter(struct pcs_traffic *traffic, struct pcs_lane *lane)
{
    struct pcs_wire *wire = lane->wire;
    lane->previous = NULL;
    lane->next = wire->lanes;
    if (lane->next)
        lane->next->previous = lane;
    wire->lanes = lane;
    wire->demand += (int64_t)lane->flow->most;
    if (could_be_full(wire))
        note_change(traffic, wire);
}

static void leave(struct pcs_traffic *traffic, struct pcs_lane *lane)
{
    struct pcs_wire *wire = lane->wire;
    if (lane->previous)
        lane->previous->next = lane->next;
    else
        wire->lanes = lane->next;
    if (lane->next)
        lane->next->previous = lane->previous;
    wire->demand -= (int64_t)lane->flow->most;
    if (wire->is_tight)
        note_change(traffic, wire);
}

static void leave_links(struct pcs_traffic *traffic, struct pcs_flow *flow)
{
    for (int i = 0; i < flow->lanes_n; i++)
        leave(traffic, &flow->lanes[i]);
}

static void end(struct pcs_kernel *kernel, struct pcs_event *event)
{
    struct pcs_traffic *traffic = (struct pcs_traffic *)kernel;
    struct pcs_flow *flow = (struct pcs_flow *)event;
    leave_links(traffic, flow);
    traffic->arrive(traffic, flow);
}

/* Bundles round differently from single flows, which changes the last digits of times. A run
   therefore starts to use them only when one route carries this many messages at once. */
#define CROWDED_FLOWS 20

static bool is_route_crowded(const struct pcs_flow *flow)
{
    const struct pcs_wire *wire = flow->lanes[0].wire;
    if (wire->demand < CROWDED_FLOWS * (int64_t)flow->most)
        return false;
    int n = 0;
    for (const struct pcs_lane *lane = wire->lanes; lane; lane = lane->next)
        n += pcs_bundle_matches(lane->flow, flow);
    return n >= CROWDED_FLOWS;
}

static void enter_as_carrier(struct pcs_traffic *traffic, struct pcs_flow *carrier)
{
    for (int i = 0; i < carrier->lanes_n; i++)
        enter(traffic, &carrier->lanes[i]);
    note_change(traffic, carrier->lanes[0].wire);
    if (carrier->rate > 0)
        pcs_kernel_schedule(&traffic->kernel, &carrier->event, carrier->left / carrier->rate);
}

static void end_first_member(struct pcs_kernel *kernel, struct pcs_event *event)
{
    struct pcs_traffic *traffic = (struct pcs_traffic *)kernel;
    struct pcs_flow *carrier = (struct pcs_flow *)event;
    leave_links(traffic, carrier);
    struct pcs_flow *member = pcs_bundle_remove_first(traffic, carrier);
    if (carrier->members_n > 0)
        enter_as_carrier(traffic, carrier);
    traffic->arrive(traffic, member);
}

static void join_bundle(struct pcs_traffic *traffic, struct pcs_flow *flow)
{
    const struct pcs_lane *lane = flow->lanes[0].wire->lanes;
    while (lane && !(lane->flow->members_n > 0 && pcs_bundle_matches(lane->flow, flow)))
        lane = lane->next;
    struct pcs_flow *carrier = lane ? lane->flow : pcs_bundle_create(traffic, flow);
    if (!carrier) {
        traffic->kernel.is_over = traffic->kernel.is_short = true;
        return;
    }
    if (lane)
        leave_links(traffic, carrier);
    carrier->event.happen = end_first_member;
    pcs_bundle_add(traffic, carrier, flow);
    enter_as_carrier(traffic, carrier);
}

/* Its latency is over. */
static void share(struct pcs_kernel *kernel, struct pcs_event *event)
{
    struct pcs_traffic *traffic = (struct pcs_traffic *)kernel;
    struct pcs_flow *flow = (struct pcs_flow *)event;
    if (flow->lanes_n > 0 && (traffic->bundles || is_route_crowded(flow))) {
        join_bundle(traffic, flow);
        return;
    }
    flow->event.happen = end;
    flow->since = kernel->now;
    flow->next_started = traffic->started;
    traffic->started = flow;
    for (int i = 0; i < flow->lanes_n; i++)
        enter(traffic, &flow->lanes[i]);
}

void pcs_traffic_start(struct pcs_traffic *traffic, struct pcs_flow *flow, int from, int to,
                       double bytes, const struct pcs_message_costs *costs)
{
    struct pcs_route route;
    pcs_network_route(traffic->network, from, to, &route);
    double latency_s = 0, weight = 0;
    *flow = (struct pcs_flow){.event = {.happen = share},
                              .left = bytes / costs->bandwidth_factor,
                              .most = costs->most_bytes_per_s};
    for (int i = 0; i < route.links_n; i++) {
        struct pcs_wire *wire = &traffic->wires[route.links[i]];
        latency_s += wire->latency_s;
        weight += wire->weight;
        flow->most = least(flow->most, wire->bytes_per_s);
        if (wire->is_shared)
            flow->lanes[flow->lanes_n++] = (struct pcs_lane){.flow = flow, .wire = wire};
    }
    flow->weight = 1 / (latency_s + weight);
    pcs_kernel_schedule(&traffic->kernel, &flow->event,
                        latency_s * costs->latency_factor + costs->latency_s);
}

/* ---- rates ------------------------------------------------------------------------------------
 */

/* Links that would fill up at nearly the same rate do so in one go. */
#define SAME (1 + 1e-9)

static void set_rate(struct pcs_traffic *traffic, struct pcs_flow *flow, double rate)
{
    const double now = traffic->kernel.now;
    if (rate >= flow->rate / SAME && rate <= flow->rate * SAME)
        return;
    flow->left -= least(flow->left, flow->rate * (now - flow->since));
    flow->since = now;
    flow->rate = rate;
    pcs_kernel_schedule(&traffic->kernel, &flow->event, flow->left / rate);
}

/* Flows that are coupled with each other, and the links that could be full and couple them. */
struct group {
    struct pcs_flow *flows, *last;
    struct pcs_wire *tight;
};

static void add_flow(struct pcs_traffic *traffic, struct group *group, struct pcs_flow *flow)
{
    if (flow->turn == traffic->turn)
        return;
    flow->turn = traffic->turn;
    flow->next_coupled = NULL;
    if (group->flows)
        group->last->next_coupled = flow;
    else
        group->flows = flow;
    group->last = flow;
}

/* With all flows on it. */
static void add_wire(struct pcs_traffic *traffic, struct group *group, struct pcs_wire *wire)
{
    wire->turn = traffic->turn;
    wire->next_tight = group->tight;
    group->tight = wire;
    wire->left = wire->bytes_per_s;
    wire->weights = 0;
    wire->open = 0;
    for (const struct pcs_lane *lane = wire->lanes; lane; lane = lane->next) {
        add_flow(traffic, group, lane->flow);
        wire->weights += lane->flow->weight;
        wire->open++;
    }
}

static struct group find_group(struct pcs_traffic *traffic, struct pcs_flow *first)
{
    struct group group = {.flows = NULL};
    add_flow(traffic, &group, first);
    for (const struct pcs_flow *flow = first; flow; flow = flow->next_coupled)
        for (int i = 0; i < flow->lanes_n; i++) {
            struct pcs_wire *wire = flow->lanes[i].wire;
            if (wire->turn != traffic->turn && could_be_full(wire))
                add_wire(traffic, &group, wire);
        }
    return group;
}

/* The rate, over their weights, up to which all flows without one can go. */
static double next_level(const struct group *group)
{
    double level = INFINITY;
    for (const struct pcs_flow *flow = group->flows; flow; flow = flow->next_coupled)
        level = least(level, flow->most / flow->weight);
    for (const struct pcs_wire *wire = group->tight; wire; wire = wire->next_tight)
        if (wire->open > 0)
            level = least(level, wire->left / wire->weights);
    return level;
}

/* @return whether the flow can go no further: by itself, or because a link of its is full */
static bool is_at_its_rate(const struct pcs_traffic *traffic, const struct pcs_flow *flow,
                           double level)
{
    if (flow->most <= flow->weight * level)
        return true;
    for (int i = 0; i < flow->lanes_n; i++) {
        const struct pcs_wire *wire = flow->lanes[i].wire;
        if (wire->turn == traffic->turn && wire->left <= wire->weights * level)
            return true;
    }
    return false;
}

static void fix_rate(struct pcs_traffic *traffic, struct pcs_flow *flow, double rate)
{
    for (int i = 0; i < flow->lanes_n; i++) {
        struct pcs_wire *wire = flow->lanes[i].wire;
        wire->left -= rate; /* also of links that do not matter now */
        wire->weights -= flow->weight;
        wire->open--;
    }
    set_rate(traffic, flow, rate);
}

static void find_rates(struct pcs_traffic *traffic, struct group *group)
{
    while (group->flows) {
        const double level = next_level(group);
        struct pcs_flow **at = &group->flows;
        while (*at) {
            struct pcs_flow *flow = *at;
            if (is_at_its_rate(traffic, flow, level * SAME)) {
                *at = flow->next_coupled;
                fix_rate(traffic, flow, least(flow->most, flow->weight * level));
            } else {
                at = &flow->next_coupled;
            }
        }
    }
}

static void find_rates_with(struct pcs_traffic *traffic, struct pcs_flow *flow)
{
    if (flow->turn == traffic->turn)
        return;
    struct group group = find_group(traffic, flow);
    find_rates(traffic, &group);
}

static void settle(struct pcs_kernel *kernel)
{
    struct pcs_traffic *traffic = (struct pcs_traffic *)kernel;
    traffic->turn++;
    for (struct pcs_wire *wire = traffic->changed; wire; wire = wire->next_changed) {
        for (const struct pcs_lane *lane = wire->lanes; lane; lane = lane->next)
            find_rates_with(traffic, lane->flow);
        wire->is_tight = could_be_full(wire);
        wire->is_changed = false;
    }
    for (struct pcs_flow *flow = traffic->started; flow; flow = flow->next_started)
        find_rates_with(traffic, flow);
    traffic->changed = NULL;
    traffic->started = NULL;
}
