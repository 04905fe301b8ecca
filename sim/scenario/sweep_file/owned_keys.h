/*
 * The keys that a sweep of format 2 gives only to some of its kinds
 * (docs/reference/sweep-files.md). A method's own parameter would otherwise turn the baseline and
 * all rivals into that method.
 */
#ifndef PCS_SCENARIO_SWEEP_FILE_OWNED_KEYS_H
#define PCS_SCENARIO_SWEEP_FILE_OWNED_KEYS_H

#include <stdint.h>

#include "sim/base/yaml/yaml.h"

#define PCS_KIND_BIT(kind) (UINT64_C(1) << (kind))

struct pcs_owned_key {
    const char *path;
    uint64_t owners; /**< a bit for each kind; 0 stands for the kinds that have late ranks */
    const char *owner_names;
    const char *needed_by; /**< a run that uses this other key keeps it; or NULL */
};

/** @return the table, which ends with a NULL path. A key precedes those that it needs. */
const struct pcs_owned_key *pcs_owned_keys(void);

enum pcs_withholding {
    PCS_KEY_KEPT,
    PCS_KEY_WITHHELD,
    PCS_KEY_WITHHELD_QUIETLY, /**< the kind has no use for it, so nobody would miss it */
};

/**
 * Decide on a key that is not zipped with the kind.
 *
 * @param root   the scenario of one run
 * @param kinds  of the whole sweep
 */
enum pcs_withholding pcs_owned_key_judge(const struct pcs_owned_key *key,
                                         const struct pcs_node *root, uint64_t kinds);

/** @return the bit of the kind that a scenario names, or 0 */
uint64_t pcs_kind_bit_of(const struct pcs_node *root);

#endif
