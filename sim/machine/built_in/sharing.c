#include "sim/machine/built_in/sharing.h"

#include <math.h>
#include <stdlib.h>

#include "sim/machine/built_in/losses.h"

/* A smaller relative change of a rate does not move the end of a flow. */
#define SAME_RATE (1 + 1e-9)

/* A smaller relative change of a level is not passed on to other links. */
#define LEVEL_TOLERANCE 1e-12

/* Without rounding errors the levels always settle. With them, links at the same level could pass
   a change back and forth for ever, so the tolerance doubles after this many updates of one link
   at one instant. */
#define UPDATES_PER_DOUBLING 256

/** A flow on the link that is being updated. */
struct pcs_claim {
    double limit; /* the level that the flow could reach without this link */
    double weight;
    struct pcs_flow *flow;
};

/* Unlike fmin(), this compiles to one instruction. */
static double least(double a, double b)
{
    return b < a ? b : a;
}

/* ---- flows come and go ----------------------------------------------------------------------- */

void pcs_sharing_review(struct pcs_traffic *traffic, struct pcs_wire *wire)
{
    if (wire->is_changed)
        return;
    wire->is_changed = true;
    wire->next_changed = NULL;
    if (traffic->changed)
        traffic->last_changed->next_changed = wire;
    else
        traffic->changed = wire;
    traffic->last_changed = wire;
}

static bool could_be_full(const struct pcs_wire *wire)
{
    return (double)wire->demand > wire->bytes_per_s;
}

static bool limits_flows(const struct pcs_wire *wire)
{
    return wire->level < PCS_UNLIMITED;
}

/* Demands are integers, so that their sum does not drift. They are rounded up. */
static int64_t demand_of(const struct pcs_flow *flow)
{
    const int64_t whole = (int64_t)flow->most;
    return whole + ((double)whole < flow->most);
}

void pcs_sharing_enter(struct pcs_traffic *traffic, struct pcs_flow *flow)
{
    const int64_t demand = demand_of(flow);
    for (struct pcs_lane *lane = flow->lanes; lane < flow->lanes + flow->lanes_n; lane++) {
        struct pcs_wire *wire = lane->wire;
        lane->previous = NULL;
        lane->next = wire->lanes;
        if (lane->next)
            lane->next->previous = lane;
        wire->lanes = lane;
        wire->demand += demand;
        if (could_be_full(wire))
            pcs_sharing_review(traffic, wire);
    }
}

void pcs_sharing_leave(struct pcs_traffic *traffic, struct pcs_flow *flow)
{
    const int64_t demand = demand_of(flow);
    for (struct pcs_lane *lane = flow->lanes; lane < flow->lanes + flow->lanes_n; lane++) {
        struct pcs_wire *wire = lane->wire;
        if (lane->previous)
            lane->previous->next = lane->next;
        else
            wire->lanes = lane->next;
        if (lane->next)
            lane->next->previous = lane->previous;
        wire->demand -= demand;
        if (limits_flows(wire))
            pcs_sharing_review(traffic, wire);
    }
}

/* ---- levels ---------------------------------------------------------------------------------- */

/* @return the lowest of the flow's own limit and the levels of its links */
static double limit_of(const struct pcs_flow *flow)
{
    double limit = flow->most_level;
    for (int i = 0; i < flow->lanes_n; i++)
        limit = least(limit, flow->lanes[i].wire->level);
    return limit;
}

static void set_level(struct pcs_traffic *traffic, struct pcs_flow *flow, double level)
{
    flow->level = level;
    if (flow->has_moved)
        return;
    flow->has_moved = true;
    flow->next_moved = NULL;
    if (traffic->moved)
        traffic->last_moved->next_moved = flow;
    else
        traffic->moved = flow;
    traffic->last_moved = flow;
}

static bool make_room(struct pcs_traffic *traffic)
{
    const size_t room = 2 * traffic->claims_room + 64;
    struct pcs_claim *claims = realloc(traffic->claims, room * sizeof *claims);
    if (!claims) {
        traffic->kernel.is_over = traffic->kernel.is_short = true;
        return false;
    }
    traffic->claims = claims;
    traffic->claims_room = room;
    return true;
}

/* Copy the flows of a link into an array, which is faster to scan than their list. @return their
   number */
static size_t gather_claims(struct pcs_traffic *traffic, struct pcs_wire *wire)
{
    size_t n = 0;
    wire->level = PCS_UNLIMITED;
    for (const struct pcs_lane *lane = wire->lanes; lane; lane = lane->next) {
        if (n == traffic->claims_room && !make_room(traffic))
            return 0;
        traffic->claims[n++] =
            (struct pcs_claim){limit_of(lane->flow), lane->flow->weight, lane->flow};
    }
    return n;
}

/* Flows that are limited elsewhere get what they can use, and the others divide the rest. That
   raises the level, above which further flows may be limited. */
static double find_level(const struct pcs_claim *claims, size_t n, double bytes_per_s)
{
    for (double level = 0;;) {
        double left = bytes_per_s, weights = 0, lowest = PCS_UNLIMITED;
        for (const struct pcs_claim *claim = claims; claim < claims + n; claim++) {
            if (claim->limit <= level) {
                left -= claim->weight * claim->limit;
            } else {
                weights += claim->weight;
                lowest = least(lowest, claim->limit);
            }
        }
        if (weights <= 0)
            return PCS_UNLIMITED;
        if (left / weights < lowest)
            return left / weights > level ? left / weights : level; /* Rounding may lower it. */
        level = left / weights;
    }
}

/* Count an update of the link. @return the tolerance for it */
static double count_update(const struct pcs_traffic *traffic, struct pcs_wire *wire)
{
    wire->updates = wire->turn == traffic->turn ? wire->updates + 1 : 1;
    wire->turn = traffic->turn;
    return wire->updates < UPDATES_PER_DOUBLING
               ? LEVEL_TOLERANCE
               : ldexp(LEVEL_TOLERANCE, wire->updates / UPDATES_PER_DOUBLING);
}

static void update_link(struct pcs_traffic *traffic, struct pcs_wire *wire)
{
    const double same = 1 + count_update(traffic, wire);
    const size_t n = gather_claims(traffic, wire);
    const struct pcs_claim *claims = traffic->claims;
    wire->level = find_level(claims, n, wire->bytes_per_s);
    for (size_t c = 0; c < n; c++) {
        struct pcs_flow *flow = claims[c].flow;
        const double level = least(claims[c].limit, wire->level);
        const bool rises = level > flow->level * same;
        if (!rises && level * same >= flow->level)
            continue;
        set_level(traffic, flow, level);
        for (int i = 0; i < flow->lanes_n; i++) {
            struct pcs_wire *other = flow->lanes[i].wire;
            if (other != wire && (limits_flows(other) || (rises && could_be_full(other))))
                pcs_sharing_review(traffic, other);
        }
    }
    for (size_t c = 0; traffic->losses_offset && c < n; c++)
        pcs_losses_update(traffic, claims[c].flow);
}

/* ---- rates ----------------------------------------------------------------------------------- */

static void set_rate(struct pcs_traffic *traffic, struct pcs_flow *flow, double rate)
{
    const double now = traffic->kernel.now;
    if (rate * SAME_RATE >= flow->rate && rate <= flow->rate * SAME_RATE)
        return;
    flow->left -= least(flow->left, flow->rate * (now - flow->since));
    flow->since = now;
    flow->rate = rate;
    pcs_kernel_schedule(&traffic->kernel, &flow->event, flow->left / rate);
}

/* Inlined, its many registers would be saved at every instant of an uncongested run. */
__attribute__((noinline)) static void update_levels(struct pcs_traffic *traffic)
{
    traffic->turn++;
    for (struct pcs_flow *flow = traffic->started; flow; flow = flow->next_started)
        set_level(traffic, flow, limit_of(flow));
    while (traffic->changed) {
        struct pcs_wire *wire = traffic->changed;
        traffic->changed = wire->next_changed;
        wire->is_changed = false;
        update_link(traffic, wire);
    }
    for (struct pcs_flow *flow = traffic->moved; flow; flow = flow->next_moved) {
        flow->has_moved = false;
        set_rate(traffic, flow,
                 flow->level < flow->most_level ? flow->weight * flow->level : flow->most);
    }
    traffic->started = traffic->moved = NULL;
}

void pcs_sharing_settle(struct pcs_kernel *kernel)
{
    struct pcs_traffic *traffic = (struct pcs_traffic *)kernel;
    if (traffic->changed) {
        update_levels(traffic);
        return;
    }
    /* No new flow is on a link that could be full. */
    for (struct pcs_flow *flow = traffic->started; flow; flow = flow->next_started) {
        flow->level = flow->most_level;
        flow->rate = flow->most;
        pcs_kernel_schedule(kernel, &flow->event, flow->left / flow->rate);
    }
    traffic->started = NULL;
}
