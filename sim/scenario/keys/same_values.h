/*
 * Whether two spellings mean the same to a key, as 0.5ms and 500us do.
 */
#ifndef PCS_SCENARIO_KEYS_SAME_VALUES_H
#define PCS_SCENARIO_KEYS_SAME_VALUES_H

#include "sim/base/text/growing_string.h"
#include "sim/base/yaml/yaml.h"

/** @param path  a key, a section, or a path into the value of a key */
bool pcs_values_are_same(const char *path, const struct pcs_node *a, const struct pcs_node *b);

/** Append a text that two values share exactly if they are the same. */
void pcs_value_add_meaning(const char *path, const struct pcs_node *value,
                           struct pcs_string *meaning);

#endif
