/*
 * A parameter server: the progress helper of one of the first ranks, which keeps one shard of the
 * weights. Its messages have their sizes but no values, which are in the ledger.
 */
#ifndef PCS_RUN_SERVERS_SERVER_H
#define PCS_RUN_SERVERS_SERVER_H

#include "sim/pcoll/net/mail.h"
#include "sim/run/rank/servers/ledger.h"

enum pcs_server_port {
    PCS_PORT_PUSH = PCOLL_PORT_COLLECTIVES, /**< a shard of a gradient */
    PCS_PORT_PULL,                          /**< a shard of the weights */
    PCS_PORT_RELEASE,                       /**< tells a server how many gradients to answer */
};

struct pcs_server;

/**
 * Start the helper of this rank. It serves nobody if the rank has no shard: SMPI needs a running
 * helper on all ranks or on none. All arguments are borrowed, and failures end the run.
 *
 * Collective: yes. The application opens its own inboxes first.
 */
struct pcs_server *pcs_server_start(const struct pcs_scenario *scenario, struct pcs_ledger *ledger,
                                    struct pcoll_host *host, struct pcoll_mail *application);

/** After the rank's last call. Collective: yes. Blocks: until all gradients are answered. */
void pcs_server_finish(struct pcs_server *server, struct pcoll_mail *application);

/** @return the seconds for which it has worked on shards so far */
double pcs_server_busy_s(const struct pcs_server *server);

/** @return the bytes of a message with the shard of rank @p server */
size_t pcs_shard_message_bytes(const struct pcs_scenario *scenario, int server);

/** Send a shard without waiting for its departure. */
void pcs_shard_send(struct pcoll_host *host, struct pcoll_mail *mail, struct pcoll_address *to,
                    size_t bytes, uint32_t round);

#endif
