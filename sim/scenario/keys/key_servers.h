/*
 * What follows from the keys of the kind parameter-server. A step has a gradient of each rank, and
 * a round is one update. The fields `steps` and `warmup` of a loaded scenario count these rounds.
 */
#ifndef PCS_SCENARIO_KEYS_KEY_SERVERS_H
#define PCS_SCENARIO_KEYS_KEY_SERVERS_H

#include "sim/scenario/keys/key.h"

/** @return whether the keys count updates instead of steps, as in the formats 0 and 1 */
bool pcs_counts_updates(const struct pcs_scenario *scenario);

/** @return whether the keys count steps, and the scenario's fields updates */
bool pcs_has_several_rounds_per_step(const struct pcs_scenario *scenario);

/** @return the value of a key such as `steps` for @p n gradients per rank, rounded up */
uint64_t pcs_steps_for_gradients(const struct pcs_scenario *scenario, uint64_t n);

/** Convert from the value of such a key to its field, and back. */
uint64_t pcs_rounds_of_steps(const struct pcs_scenario *scenario, uint32_t steps);
uint32_t pcs_steps_of_rounds(const struct pcs_scenario *scenario, uint32_t rounds);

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
