/*
 * What a key needs in order to apply. The loader decides by these data, and messages print them.
 */
#ifndef PCS_SCENARIO_KEYS_KEY_NEEDS_H
#define PCS_SCENARIO_KEYS_KEY_NEEDS_H

#include "sim/scenario/keys/key.h"

/** At most so many rows of the table have `decides`. */
constexpr int PCS_DECIDING_KEYS_MAX = 8;

/** One value of any of these deciding keys would suffice. They are in the order of the table. */
struct pcs_key_needs {
    struct pcs_key_need {
        const struct pcs_key *key;
        uint64_t values; /**< a bit for each of its names */
    } any[PCS_DECIDING_KEYS_MAX];
    int n; /**< 0 if the key always applies */
};

/** @param scenario  has the values of all other keys; NULL stands for their first values */
struct pcs_key_needs pcs_key_needs(const struct pcs_key *key, const struct pcs_scenario *scenario);

/** @return those from number @p first on, as in "platform.model: aries or flat, or ..." */
struct pcs_phrase pcs_key_needs_text(const struct pcs_key_needs *needs, int first);

/** @return all that a key needs in words; "" if it always applies */
struct pcs_phrase pcs_key_when(const struct pcs_key *key);

/** @return its default in words, and what a scenario needs for each other default */
struct pcs_phrase pcs_key_default(const struct pcs_key *key);

#endif
