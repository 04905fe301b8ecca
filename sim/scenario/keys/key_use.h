/*
 * Whether a key that a scenario gives is used. One that does not apply is an error, unless an
 * override is the reason.
 */
#ifndef PCS_SCENARIO_KEYS_KEY_USE_H
#define PCS_SCENARIO_KEYS_KEY_USE_H

#include "sim/scenario/keys/key.h"

enum pcs_key_use { PCS_KEY_USED, PCS_KEY_LEFT_OUT, PCS_KEY_REFUSED };

/**
 * Judge a key of the tree @p root, whose value is @p node.
 *
 * @param scenario  holds the keys that precede it in the table
 * @param message   gets the notice or the error, unless the key is used
 */
enum pcs_key_use pcs_key_find_use(const struct pcs_key *key, const struct pcs_node *node,
                                  const struct pcs_node *root, const struct pcs_scenario *scenario,
                                  struct pcs_error *message);

#endif
