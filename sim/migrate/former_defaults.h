/*
 * The defaults that release 2.0.0 corrected in all formats. A stored run that is repeated with
 * overrides keeps those that it ran with, and the runs of an older sweep are found by them.
 */
#ifndef PCS_MIGRATE_FORMER_DEFAULTS_H
#define PCS_MIGRATE_FORMER_DEFAULTS_H

#include <stdbool.h>

#include "sim/base/yaml/yaml.h"

/** A set has one bit for each of so many keys. */
#define PCS_FORMER_DEFAULTS 8
#define PCS_ALL_FORMER_DEFAULTS ((1U << PCS_FORMER_DEFAULTS) - 1)

/** @return the set with only the key @p path, or 0 if its default has not been corrected */
unsigned pcs_former_default_of(const char *path);

static inline bool pcs_has_former_default(unsigned set, const char *path)
{
    return set && (set & pcs_former_default_of(path));
}

/** @return the set that a stored sweep keeps, so that a later refusal does not stop it */
static inline unsigned pcs_former_defaults_of_stored_sweeps(void)
{
    return pcs_former_default_of("train.decay");
}

/** State the former values of a set of keys in a scenario. @return 0, or -1 with @p error */
int pcs_former_defaults_state(unsigned set, struct pcs_document *document, struct pcs_node *root,
                              struct pcs_error *error);

#endif
