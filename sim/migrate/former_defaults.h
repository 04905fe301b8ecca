/*
 * The defaults that release 2.0.0 corrected in format 2 too. A stored run that is repeated with
 * overrides keeps those that it ran with, and the runs of an older sweep are found by them.
 */
#ifndef PCS_MIGRATE_FORMER_DEFAULTS_H
#define PCS_MIGRATE_FORMER_DEFAULTS_H

#include "sim/base/yaml/yaml.h"

/** A set has one bit for each of so many keys. */
#define PCS_FORMER_DEFAULTS 15
#define PCS_ALL_FORMER_DEFAULTS ((1U << PCS_FORMER_DEFAULTS) - 1)

/** Stands for what only `format: 1` can state: the steps of a parameter server are updates, and a
 *  normal distribution may have any sd. */
#define PCS_FORMER_MEANINGS "format"
/** A sweep's override of `layers` or `bucket_bytes` removes the other, unless both are stated. */
#define PCS_FORMER_RIVALS "collective.layers"

/** @return the set with only the key @p path, or 0 if its default has not been corrected */
unsigned pcs_former_default_of(const char *path);

static inline bool pcs_has_former_default(unsigned set, const char *path)
{
    return set && (set & pcs_former_default_of(path));
}

/** @return the set that the formats 0 and 1 keep */
unsigned pcs_former_defaults_of_format_1(void);

/** @param is_of_release_1  a release before 2.0.0 stored it, so its keys had other meanings
 *  @return the set that a stored sweep keeps */
unsigned pcs_former_defaults_of_stored_sweep(bool is_of_release_1);

/** @return the other key of PCS_FORMER_RIVALS, or NULL */
const char *pcs_former_rival(const char *path);

/** @return whether the key @p path has got its minimum since release 2.0.0 */
bool pcs_was_any_positive_number(const char *path);

/** State the former values of a set of keys in a scenario. @return 0, or -1 with @p error */
int pcs_former_defaults_state(unsigned set, struct pcs_document *document, struct pcs_node *root,
                              struct pcs_error *error);

#endif
