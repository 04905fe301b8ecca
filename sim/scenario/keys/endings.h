/*
 * The key that a user means by its ending, such as "taper" for platform.taper.
 */
#ifndef PCS_SCENARIO_KEYS_ENDINGS_H
#define PCS_SCENARIO_KEYS_ENDINGS_H

#include "sim/base/yaml/yaml_keys.h"
#include "sim/scenario/keys/key.h"

#define PCS_VARIED "\n" /* No value has this text. */

struct pcs_named_key {
    const char *key;
    const char *name; /**< another path by which tables call it, or NULL */
};

/**
 * Find the key that ends in @p word. A whole key wins over an ending, also without its prefix
 * "collective.".
 *
 * @return its index; @p n if there is none; or -1 with the error filled if there are several
 */
int pcs_ending_find(const struct pcs_named_key *keys, int n, const char *word,
                    struct pcs_error *error);

/** @return whether a path is a key, a section, or leads into a mapping that is a value */
bool pcs_path_is_known(const char *path);

/**
 * Replace the ending of a scenario's key by that key. Any other path stays as it is. A varied key
 * comes first. A key that the scenario neither states nor needs counts only if no other key fits.
 *
 * @param stated  the values of the scenario and of its overrides, and PCS_VARIED for varied keys
 * @return 0, or -1 with @p error at @p place if several keys fit
 */
int pcs_ending_complete(struct pcs_phrase *path, const struct pcs_yaml_keys *stated,
                        struct pcs_place place, struct pcs_error *error);

#endif
