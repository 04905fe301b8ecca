/*
 * Whether a key that a scenario gives is used. One that does not apply is an error, unless an
 * override is the reason.
 */
#ifndef PCS_SCENARIO_KEYS_KEY_USE_H
#define PCS_SCENARIO_KEYS_KEY_USE_H

#include "sim/scenario/keys/key.h"

enum pcs_unused_reason {
    PCS_UNUSED_CONDITION, /**< the scenario does not meet the key's condition */
    PCS_UNUSED_IDLE,      /**< the checks find that the rule has no use for it */
    PCS_UNUSED_CONFLICT,  /**< the kind refuses its value (kind_conflicts.h) */
};

/** A key that is given, but does not apply. */
struct pcs_unused_key {
    const char *path;
    enum pcs_unused_reason reason;
    bool is_refused;         /**< unless a sweep leaves it out */
    bool is_usable;          /**< it is used after all, unless a sweep leaves it out */
    bool is_by_kind;         /**< it would apply with another kind or rule */
    bool is_quiet;           /**< it is worth a notice only if no run of a sweep takes it */
    struct pcs_error notice; /**< says that it is left out */
    struct pcs_error refusal;
    const char *loser; /**< the constant name of a kind or network that ends the notice, or NULL */
    struct pcs_unused_key *next;
};

/**
 * Judge a key of the tree @p root, whose value is @p node.
 *
 * @param scenario  holds the keys that precede it in the table
 * @return whether it is used; otherwise @p unused is filled
 */
bool pcs_key_is_used(const struct pcs_key *key, const struct pcs_node *node,
                     const struct pcs_node *root, const struct pcs_scenario *scenario,
                     struct pcs_unused_key *unused);

#endif
