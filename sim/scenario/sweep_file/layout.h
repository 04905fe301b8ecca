/*
 * Prints the tree of a sweep as a file that is easy to edit.
 */
#ifndef PCS_SCENARIO_SWEEP_FILE_LAYOUT_H
#define PCS_SCENARIO_SWEEP_FILE_LAYOUT_H

#include "sim/base/yaml/yaml.h"

/** @return the text of the mapping @p root, to free(); NULL without memory */
char *pcs_sweep_layout(const struct pcs_node *root);

#endif
