/*
 * Whether a key that a scenario gives is used. One that does not apply is an error, unless an
 * override is the reason.
 */
#ifndef PCS_SCENARIO_KEYS_KEY_USE_H
#define PCS_SCENARIO_KEYS_KEY_USE_H

#include "sim/scenario/keys/key.h"

enum pcs_misfit_reason {
    PCS_MISFIT_CONDITION, /**< the scenario does not meet the key's condition */
    PCS_MISFIT_IDLE,      /**< the checks find that the rule has no use for it */
    PCS_MISFIT_CONFLICT,  /**< the kind refuses its value (kind_conflicts.h) */
};

/** A key that is given, but does not apply. */
struct pcs_misfit {
    const char *path;
    enum pcs_misfit_reason reason;
    bool is_refused;
    bool is_usable;          /**< a command that does not leave it out uses it */
    bool is_by_kind;         /**< it would apply with another kind or rule */
    bool is_quiet;           /**< it is worth a notice only if no run of a sweep takes it */
    struct pcs_error notice; /**< says that it is left out, even if it is refused */
    const char *loser; /**< the constant name of a kind or network that ends the notice, or NULL */
};

/**
 * Judge a key of the tree @p root, whose value is @p node.
 *
 * @param scenario  holds the keys that precede it in the table
 * @param error     gets the words for its refusal, unless it is used
 * @return whether it is used; otherwise @p misfit is filled
 */
bool pcs_key_is_used(const struct pcs_key *key, const struct pcs_node *node,
                     const struct pcs_node *root, const struct pcs_scenario *scenario,
                     struct pcs_misfit *misfit, struct pcs_error *error);

#endif
