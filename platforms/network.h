/*
 * The network of a generated platform in numbers: its links, the way of each message, and what a
 * message costs at its ends. The same network as in the file for SimGrid that pcs_platform_write()
 * makes, for who simulates it without SimGrid.
 *
 * A network never changes once it is created: several threads may read it.
 */
#ifndef PCS_PLATFORMS_NETWORK_H
#define PCS_PLATFORMS_NETWORK_H

#include <stdbool.h>
#include <stddef.h>

#include "platforms/platform.h"

/** No network may have a longer route. Memory for messages is sized by a network's own longest. */
#define PCS_ROUTE_LINKS_MAX 256

/** A message may also count against the limits of its two hosts. */
#define PCS_ROUTE_LIMITS 2

/** One way of a link: the other way is a link of its own. */
struct pcs_link {
    double bytes_per_s;
    double nominal_bytes_per_s; /**< without background traffic and reductions */
    double latency_s;
    /** If false, each flow has the whole bandwidth, as inside a host; or no route takes the link.
     */
    bool is_shared;
};

/** Classes of ways, each with times of its own. */
enum pcs_way {
    PCS_WAY_ANY,     /**< there are no classes */
    PCS_WAY_INSIDE,  /**< from GPU to GPU of one node */
    PCS_WAY_BETWEEN, /**< to a GPU of another node */
    PCS_WAYS,
};

/** The way from one host to another. */
struct pcs_route {
    int links_n;
    int links[PCS_ROUTE_LINKS_MAX +
              PCS_ROUTE_LIMITS]; /**< in the order in which a message takes them */
};

struct pcs_network;

/**
 * @param spec  its strings are borrowed
 * @return to be destroyed; NULL with errno: ENOMEM, or EINVAL when pcs_platform_check() refuses it
 */
struct pcs_network *pcs_network_create(const struct pcs_platform_spec *spec, int ranks);
void pcs_network_destroy(struct pcs_network *network);

/** All links, owned by @p network; their number goes to *n. */
const struct pcs_link *pcs_network_links(const struct pcs_network *network, int *n);

/** The way from place @p from to place @p to, as pcs_placement_places() numbers them; from == to is
 *  the way inside the host, or the GPU. */
void pcs_network_route(const struct pcs_network *network, int from, int to,
                       struct pcs_route *route);

/** All that a message on that way shares with others: its links, followed by the limits of both
 *  hosts (platform.node_bandwidth), which are links without latency. */
void pcs_network_shared_route(const struct pcs_network *network, int from, int to,
                              struct pcs_route *route);

/** @return the most links that pcs_network_shared_route() can give */
int pcs_network_shared_links_max(const struct pcs_network *network);

struct pcs_link_name {
    char text[48];          /**< such as leaf-down-l0-5; no two links have the same */
    const char *link_class; /**< such as leaf-down; constant */
};

/** @param link  the number of a link that is shared */
struct pcs_link_name pcs_network_link_name(const struct pcs_network *network, int link);

/** That way as a whole. */
struct pcs_path {
    int links_n;
    double latency_s, bytes_per_s; /**< all latencies, and the least bandwidth */
};
struct pcs_path pcs_network_path(const struct pcs_network *network, int from, int to);

/**
 * The costs of a message on GPUs depend on the groups of its round (sim/pcoll/group/grouping.h).
 *
 * @return the same links with the costs of @p partition, borrowed from @p network, which itself has
 *         those of partition 0
 */
const struct pcs_network *pcs_network_of_partition(const struct pcs_network *network,
                                                   int partition);

/** The class of that way. */
enum pcs_way pcs_network_way(const struct pcs_network *network, int from, int to);

/** What a message of @p bytes costs on a class of way: by SMPI's settings of the platform, or by
 * the table of the class. */
struct pcs_message_costs {
    double send_s;           /**< the sender is busy (smpi/os), where the message is buffered */
    double receive_s;        /**< the receiver is (smpi/or), where the message is buffered */
    double latency_factor;   /**< of bytes and envelope */
    double bandwidth_factor; /**< the same */
    double latency_s;        /**< beside that of its links */
    double most_bytes_per_s; /**< that it can use of its links */
};
void pcs_network_costs(const struct pcs_network *network, enum pcs_way way, size_t bytes,
                       struct pcs_message_costs *costs);

/** What a message takes from place @p from to place @p to when there is no other. @return seconds
 */
double pcs_network_message_s(const struct pcs_network *network, int from, int to, size_t bytes);

/** The part of that time in which the message is on the network. */
double pcs_network_transfer_s(const struct pcs_network *network, int from, int to, size_t bytes);

/** Messages below these bytes are buffered, and travel before they are asked for. */
size_t pcs_network_eager_below(const struct pcs_network *network);

/** Whether a sender's end of a buffered message is over only when the message has arrived, so that
 *  its blocks travel one after the other. Otherwise it is over at once, as under SMPI. */
bool pcs_network_is_in_order(const struct pcs_network *network);

/** Two places as far from each other as any. */
void pcs_network_farthest(const struct pcs_network *network, int places[2]);

/** What a link adds to the weight of a flow over it, times its bandwidth (network/weight-S). */
double pcs_network_weight(const struct pcs_network *network);

#endif
