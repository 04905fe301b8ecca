#include "sim/machine/built_in/traffic.h"

#include <stdlib.h>

#include "sim/machine/built_in/bundle.h"
#include "sim/machine/built_in/losses.h"
#include "sim/machine/built_in/sharing.h"

/* Unlike fmin(), this compiles to one instruction. */
static double least(double a, double b)
{
    return b < a ? b : a;
}

/* ---- life -------------------------------------------------------------------------------------
 */

int pcs_traffic_init(struct pcs_traffic *traffic, const struct pcs_network *network,
                     void (*arrive)(struct pcs_traffic *traffic, struct pcs_flow *flow))
{
    int n;
    const struct pcs_link *links = pcs_network_links(network, &n);
    *traffic = (struct pcs_traffic){
        .kernel = {.settle = pcs_sharing_settle},
        .network = network,
        .wires = calloc((size_t)n, sizeof *traffic->wires),
        .flow_bytes = sizeof(struct pcs_flow) +
                      (size_t)pcs_network_shared_links_max(network) * sizeof(struct pcs_lane),
        .arrive = arrive,
    };
    if (!traffic->wires)
        return -1;
    for (int i = 0; i < n; i++)
        traffic->wires[i] =
            (struct pcs_wire){.bytes_per_s = links[i].bytes_per_s,
                              .latency_s = links[i].latency_s,
                              .weight = pcs_network_weight(network) / links[i].bytes_per_s,
                              .level = PCS_UNLIMITED,
                              .is_shared = links[i].is_shared};
    return 0;
}

void pcs_traffic_fini(struct pcs_traffic *traffic)
{
    pcs_kernel_fini(&traffic->kernel);
    pcs_bundles_fini(traffic);
    free(traffic->claims);
    free(traffic->wires);
}

/* ---- flows come and go ------------------------------------------------------------------------
 */

static void end(struct pcs_kernel *kernel, struct pcs_event *event)
{
    struct pcs_traffic *traffic = (struct pcs_traffic *)kernel;
    struct pcs_flow *flow = (struct pcs_flow *)event;
    pcs_sharing_leave(traffic, flow);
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
    pcs_sharing_enter(traffic, carrier);
    pcs_sharing_review(traffic, carrier->lanes[0].wire);
    if (carrier->rate > 0)
        pcs_kernel_schedule(&traffic->kernel, &carrier->event, carrier->left / carrier->rate);
}

static void end_first_member(struct pcs_kernel *kernel, struct pcs_event *event)
{
    struct pcs_traffic *traffic = (struct pcs_traffic *)kernel;
    struct pcs_flow *carrier = (struct pcs_flow *)event;
    pcs_sharing_leave(traffic, carrier);
    struct pcs_flow *member = pcs_bundle_remove_first(traffic, carrier);
    if (traffic->losses_offset)
        pcs_losses_inherit(traffic, member, carrier, 1);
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
        pcs_sharing_leave(traffic, carrier);
    carrier->event.happen = end_first_member;
    pcs_bundle_add(traffic, carrier, flow);
    if (traffic->losses_offset)
        pcs_losses_inherit(traffic, flow, carrier, -1);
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
    pcs_sharing_enter(traffic, flow);
}

void pcs_traffic_start(struct pcs_traffic *traffic, struct pcs_flow *flow, int from, int to,
                       double bytes, const struct pcs_message_costs *costs)
{
    struct pcs_route *route = &traffic->route;
    pcs_network_shared_route(traffic->network, from, to, route);
    double latency_s = 0, weight = 0;
    *flow = (struct pcs_flow){.event = {.happen = share},
                              .left = bytes / costs->bandwidth_factor,
                              .most = costs->most_bytes_per_s};
    for (int i = 0; i < route->links_n; i++) {
        struct pcs_wire *wire = &traffic->wires[route->links[i]];
        latency_s += wire->latency_s;
        weight += wire->weight;
        flow->most = least(flow->most, wire->bytes_per_s);
        if (wire->is_shared)
            flow->lanes[flow->lanes_n++] = (struct pcs_lane){.flow = flow, .wire = wire};
    }
    flow->weight = 1 / (latency_s + weight);
    flow->most_level = flow->most * (latency_s + weight);
    pcs_kernel_schedule(&traffic->kernel, &flow->event,
                        latency_s * costs->latency_factor + costs->latency_s);
}
