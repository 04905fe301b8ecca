/*
 * Whether two spellings mean the same to a key, as 0.5ms and 500us do.
 */
#ifndef PCS_SCENARIO_KEYS_SAME_VALUES_H
#define PCS_SCENARIO_KEYS_SAME_VALUES_H

#include "sim/base/yaml/yaml.h"

/** @param path  a key, a section, or a path into the value of a key */
bool pcs_values_are_same(const char *path, const struct pcs_node *a, const struct pcs_node *b);

#endif
