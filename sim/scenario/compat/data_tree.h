/*
 * Recognizes the data directory of release 0.1.0, whose experiments were scenarios, not sweeps.
 */
#ifndef PCS_COMPAT_DATA_TREE_H
#define PCS_COMPAT_DATA_TREE_H

#include <stdbool.h>

/** @param directory  may be NULL. Blocks. */
bool pcs_compat_is_format_0_tree(const char *directory);

#endif
