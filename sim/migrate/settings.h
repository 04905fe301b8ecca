/*
 * Tells whether a stored scenario and a planned one are the same setting, although their releases
 * differ in the defaults and in the way that they write a scenario.
 */
#ifndef PCS_MIGRATE_SETTINGS_H
#define PCS_MIGRATE_SETTINGS_H

#include <string.h>

struct pcs_setting_rules {
    bool is_of_release_1; /**< the stored one is */
    bool shares_parts;    /**< the sweep gives all kinds the parts of one, which 2.0.0 did not do */
    bool ignores_names;   /**< of data files */
    /** @return whether the sweep states a key, whose default then does not matter */
    bool (*is_stated)(const void *sweep, const char *path);
    const void *sweep;
};

/** @param text  of a stored scenario */
static inline bool pcs_is_of_release_1(const char *text)
{
    return strncmp(text, "format:", strlen("format:")) != 0;
}

/** @return a text that is equal for scenarios of the same setting, to free(). Of a data file, it
 *  has only the name, because a project can move. */
char *pcs_migrate_setting(const char *scenario, const struct pcs_setting_rules *rules);

#endif
