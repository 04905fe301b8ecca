/*
 * Keys that apply to a kind, but whose value the kind or one of its defaults refuses. A sweep over
 * kinds leaves them out for that kind.
 */
#ifndef PCS_SCENARIO_KEYS_KIND_CONFLICTS_H
#define PCS_SCENARIO_KEYS_KIND_CONFLICTS_H

#include "sim/scenario/keys/key.h"

/**
 * @param refused  the key that pcs_scenario_check() has named
 * @return the path of the stated key that conflicts with the kind, or NULL if the refusal has
 *         another cause, such as two stated keys that contradict each other
 */
const char *pcs_find_kind_conflict(const struct pcs_scenario *scenario, const struct pcs_node *root,
                                   const char *refused);

#endif
