/*
 * What each link of a network carries during a run: the rows of links.csv.
 */
#ifndef PCS_RUN_MESSAGES_LINK_LOADS_H
#define PCS_RUN_MESSAGES_LINK_LOADS_H

#include "platforms/network.h"
#include "sim/run/results/recorder.h"

struct pcs_link_loads {
    const struct pcs_network *network; /**< borrowed */
    struct pcs_link_load *links;
};

/** @return whether there was memory; pcs_link_loads_fini() is allowed in any case */
bool pcs_link_loads_init(struct pcs_link_loads *loads, const struct pcs_network *network);
void pcs_link_loads_fini(struct pcs_link_loads *loads);

/**
 * A message starts on the route between two places.
 *
 * @param sent_bytes  as simulated
 * @param bytes       that it stands for, which are more with platform.scale
 */
void pcs_link_loads_start(struct pcs_link_loads *loads, int from, int to, size_t sent_bytes,
                          uint64_t bytes);
void pcs_link_loads_end(struct pcs_link_loads *loads, int from, int to);

/** Give the recorder a row for each direction of each link. */
void pcs_link_loads_tell(const struct pcs_link_loads *loads, const struct pcs_recorder *recorder);

#endif
