/*
 * Keys of a scenario that several runs have in common. The last user releases them.
 */
#ifndef PCS_ANALYSIS_SHARED_KEYS_H
#define PCS_ANALYSIS_SHARED_KEYS_H

#include <stdlib.h>

#include "sim/base/text/allocate.h"
#include "sim/base/yaml/yaml_keys.h"

struct pcs_shared_keys {
    struct pcs_yaml_keys keys;
    int users;
};

/** @return empty keys with one user */
static inline struct pcs_shared_keys *pcs_shared_keys_create(void)
{
    struct pcs_shared_keys *shared = PCS_NEW(struct pcs_shared_keys, 1);

    shared->users = 1;
    return shared;
}

/** Add a user. @return @p shared, which may be NULL */
static inline struct pcs_shared_keys *pcs_shared_keys_use(struct pcs_shared_keys *shared)
{
    if (shared)
        shared->users++;
    return shared;
}

/** @param shared  may be NULL */
void pcs_shared_keys_release(struct pcs_shared_keys *shared);

#endif
