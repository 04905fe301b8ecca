/*
 * Messages on the network: each is a flow that first takes the latency of its way, then shares the
 * bandwidth of its links with the others (sharing.h). No flow has more than its narrowest link.
 */
#ifndef PCS_BUILT_IN_TRAFFIC_H
#define PCS_BUILT_IN_TRAFFIC_H

#include <math.h>
#include <stdint.h>

#include "platforms/network.h"
#include "sim/machine/built_in/kernel.h"

#define PCS_UNLIMITED ((double)INFINITY)

/** One way of a link, with the flows on it. */
struct pcs_wire {
    double level; /**< of the flows that it limits; PCS_UNLIMITED if it is not full */
    double bytes_per_s, latency_s;
    double weight;          /**< what it adds to the inverse weight of a flow */
    int64_t demand;         /**< what its flows could use, in bytes per second */
    struct pcs_lane *lanes; /**< one a flow, in any order */
    struct pcs_wire *next_changed;
    uint32_t turn;    /**< in which its level was last updated */
    uint16_t updates; /**< of its level in that turn */
    bool is_shared;   /**< false: each flow has all of it */
    bool is_changed;  /**< listed as such */
};

struct pcs_flow {
    struct pcs_event
        event;    /**< first: it leads to its flow. The end of its latency, then its own */
    double left;  /**< bytes, at `since` */
    double since; /**< seconds */
    double rate;  /**< bytes per second since then; 0 before it shares links */
    double most;  /**< the bandwidth of its narrowest link, or what it can use of it */
    union {
        struct {
            struct pcs_flow *next_started, *next_moved;
        };
        struct pcs_flow *children[2]; /**< of a member of a bundle, in its heap (bundle.h) */
    };
    double weight;
    double level, most_level; /**< its rate and `most`, each divided by its weight */
    int members_n;            /**< of the carrier of a bundle; 0 for a message */
    short lanes_n;
    bool has_moved; /**< listed as such */
    /** Its place on each link that it shares. */
    struct pcs_lane {
        struct pcs_flow *flow;
        struct pcs_wire *wire;
        struct pcs_lane *next, *previous;
    } lanes[];
};

struct pcs_traffic {
    struct pcs_kernel kernel; /**< first: it leads to the traffic */
    const struct pcs_network *network;
    struct pcs_wire *wires;
    size_t flow_bytes;    /**< a flow with its lanes, for any way */
    size_t losses_offset; /**< of its losses in those bytes (losses.h); 0 if none are kept */
    void (*arrive)(struct pcs_traffic *traffic, struct pcs_flow *flow);
    struct pcs_bundle *bundles, *spare_bundles; /**< NULL until a route has been crowded */
    /* Since rates were found last: */
    struct pcs_flow *started;
    struct pcs_flow *moved, *last_moved;     /**< whose level has changed, in that order */
    struct pcs_wire *changed, *last_changed; /**< a queue */
    uint32_t turn;                           /**< how often they were */
    struct pcs_claim *claims;                /**< room for the flows of one link */
    size_t claims_room;
    struct pcs_route route; /**< room that the small stacks of the ranks need not provide */
};

/** @param arrive  called at the end of each flow, whose memory is the caller's again
 *  @return 0, or -1 without memory; @p network is borrowed */
int pcs_traffic_init(struct pcs_traffic *traffic, const struct pcs_network *network,
                     void (*arrive)(struct pcs_traffic *traffic, struct pcs_flow *flow));
void pcs_traffic_fini(struct pcs_traffic *traffic);

/**
 * Let a message of @p bytes, with its envelope, leave host @p from for host @p to now.
 *
 * @param flow   traffic->flow_bytes, which stay valid as long as @p traffic
 * @param costs  of the message
 */
void pcs_traffic_start(struct pcs_traffic *traffic, struct pcs_flow *flow, int from, int to,
                       double bytes, const struct pcs_message_costs *costs);

#endif
