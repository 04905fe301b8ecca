/*
 * The keys of the kinds that average inside groups: reading levels, defaults, and whether the
 * groups fit the ranks.
 */
#ifndef PCS_SCENARIO_KEYS_KEY_GROUPS_H
#define PCS_SCENARIO_KEYS_KEY_GROUPS_H

#include "sim/scenario/keys/key.h"

/** struct pcs_levels; in a file, for example, 2x8/4x32/8x64 */
extern const struct pcs_key_type pcs_key_levels;

/** Fill in what follows from the ranks and the levels. Does nothing for other kinds. */
void pcs_groups_complete(struct pcs_scenario *scenario);

/**
 * @param why  receives the cause and the nearest values that fit
 * @return the path of a key whose value does not fit the groups, or NULL
 */
const char *pcs_groups_find_misfit(const struct pcs_scenario *scenario, struct pcs_phrase *why);

/** @return the steps from one round to the next, or between those of the last level */
static inline uint32_t pcs_longest_period(const struct pcs_collective_spec *collective)
{
    const struct pcs_levels *levels = &collective->levels;

    return levels->n > 0 ? levels->at[levels->n - 1].period : pcs_round_steps(collective);
}

#endif
