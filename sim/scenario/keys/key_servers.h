/*
 * What follows from the keys of the kind parameter-server, whose steps are updates.
 */
#ifndef PCS_SCENARIO_KEYS_KEY_SERVERS_H
#define PCS_SCENARIO_KEYS_KEY_SERVERS_H

#include "sim/scenario/keys/key.h"

/** @return the scenario's steps that hold @p n gradients per rank, rounded up; @p n for the kinds
 *  without servers */
uint64_t pcs_steps_for_gradients(const struct pcs_scenario *scenario, uint64_t n);

/** @return the mean number of gradients per rank in the scenario's steps, rounded up */
uint32_t pcs_gradients_per_rank(const struct pcs_scenario *scenario);

/** @return the path of a key that servers cannot honour, with the reason in @p why; or NULL */
const char *pcs_servers_find_misfit(const struct pcs_scenario *scenario, struct pcs_phrase *why);

struct pcs_server_traffic {
    double messages, bytes;
};

/** @return the traffic of pushing and answering @p gradients, in so many @p releases */
struct pcs_server_traffic pcs_servers_traffic(const struct pcs_scenario *scenario, double gradients,
                                              double releases);

#endif
