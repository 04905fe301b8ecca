/*
 * The rules between the keys of rounds, of local steps and of cancellation.
 */
#ifndef PCS_SCENARIO_KEYS_KEY_ROUNDS_H
#define PCS_SCENARIO_KEYS_KEY_ROUNDS_H

#include "sim/scenario/keys/key.h"

/** @return the path of a key that breaks one of them, with the reason in @p why; or NULL */
const char *pcs_round_keys_find_misfit(const struct pcs_scenario *scenario, struct pcs_phrase *why);

#endif
