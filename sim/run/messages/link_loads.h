/*
 * What each link of a network carries during a run: the rows of links.csv.
 */
#ifndef PCS_RUN_MESSAGES_LINK_LOADS_H
#define PCS_RUN_MESSAGES_LINK_LOADS_H

#include "platforms/network.h"
#include "sim/run/results/recorder.h"

struct pcs_link_loads {
    const struct pcs_network *network; /**< borrowed */
    int scale; /**< by which the simulated rates are lower than the real ones */
    struct pcs_link_load *links;
};

enum pcs_loss_cause {
    PCS_LOSS_CONTENTION,  /**< other messages of the job */
    PCS_LOSS_DEGRADATION, /**< a rate below the nominal one */
    PCS_LOSS_CAUSES
};

/** Time that a message has lost on a link. */
struct pcs_link_loss {
    double lost_s;
    int link;
    enum pcs_loss_cause cause;
};

/** @return whether there was memory; pcs_link_loads_fini() is allowed in any case */
bool pcs_link_loads_init(struct pcs_link_loads *loads, const struct pcs_network *network,
                         int scale);
void pcs_link_loads_fini(struct pcs_link_loads *loads);

/**
 * A message starts on the route between two places.
 *
 * @param partition   of its round; see pcs_network_of_partition()
 * @param sent_bytes  as simulated
 * @param bytes       that it stands for, which are more with platform.scale
 * @return what it would lose even alone, because its narrowest link is degraded
 */
struct pcs_link_loss pcs_link_loads_start(struct pcs_link_loads *loads, int from, int to,
                                          int partition, size_t sent_bytes, uint64_t bytes);
void pcs_link_loads_end(struct pcs_link_loads *loads, int from, int to);

/** Count a loss on the critical path of a round. */
void pcs_link_loads_charge(struct pcs_link_loads *loads, const struct pcs_link_loss *loss);

/** Give the recorder a row for each direction of each link. */
void pcs_link_loads_tell(const struct pcs_link_loads *loads, const struct pcs_recorder *recorder);

#endif
