/*
 * Scenario files of earlier releases: renamed keys, changed defaults, and the key `format`, which
 * selects the defaults. Translation works on the YAML tree, after all overrides are applied.
 */
#ifndef PCS_COMPAT_SCENARIO_KEYS_H
#define PCS_COMPAT_SCENARIO_KEYS_H

#include "sim/base/yaml/yaml.h"

/** What the user should be told about the defaults that differ between releases. */
struct pcs_compat_defaults {
    /** The scenario has no `format`, lacks the key, and may have been written for 0.1.0. */
    bool is_barrier_unclear, is_schedule_unclear;
    const char *old_schedule; /**< the default of 0.1.0 for the scenario's kind */
    const char *implied_by;   /**< the key that implied a default of 0.1.0, or NULL */
};

/** @return whether @p path is a key that pcs_compat_translate_scenario() removes from the tree */
bool pcs_compat_is_scenario_key(const char *path);

/** @return whether the key @p old of release 0.1.0 is translated into the key @p path */
bool pcs_compat_is_predecessor(const char *old, const char *path);

/** @param format  the value of the key `format`, or NULL */
bool pcs_compat_is_format_2(const struct pcs_node *format);

/** Rewrite the mapping @p root so that it has only today's keys. @return 0, or -1 with @p error */
int pcs_compat_translate_scenario(struct pcs_document *document, struct pcs_node *root,
                                  struct pcs_compat_defaults *defaults, struct pcs_error *error);

#endif
