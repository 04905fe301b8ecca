/*
 * The keys that a sweep of format 2 gives only to some of its kinds
 * (docs/reference/sweep-files.md). A method's own parameter would otherwise turn the baseline and
 * all rivals into that method.
 */
#ifndef PCS_SCENARIO_SWEEP_FILE_OWNED_KEYS_H
#define PCS_SCENARIO_SWEEP_FILE_OWNED_KEYS_H

#include <stdint.h>

#include "sim/scenario/sweep_file/overrides.h"

#define PCS_KIND_BIT(kind) (UINT64_C(1) << (kind))

struct pcs_withheld_key {
    struct pcs_unused_key unused;
    struct pcs_override *source; /**< that sets it; NULL if it is of the base or inside a section */
};

/**
 * Find the first key that a run must do without.
 *
 * @param root   the scenario of that run, with its @p overrides
 * @param kinds  of the whole sweep
 * @return whether there is one
 */
bool pcs_find_withheld_key(const struct pcs_node *root, struct pcs_override *overrides,
                           uint64_t kinds, struct pcs_withheld_key *found);

/** @return the bit of the kind that a scenario names, or 0 */
uint64_t pcs_kind_bit_of(const struct pcs_node *root);

#endif
