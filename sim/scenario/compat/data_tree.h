/*
 * Recognizes the data directories of earlier releases. Both functions block, and accept NULL.
 */
#ifndef PCS_COMPAT_DATA_TREE_H
#define PCS_COMPAT_DATA_TREE_H

#include <stdbool.h>

#include "sim/base/text/error.h"

/** In release 0.1.0, the experiments were scenarios, not sweeps. */
bool pcs_compat_is_format_0_tree(const char *directory);

/** @return 1 if the directory has no style.gp with the functions that generated plot scripts call;
 *          otherwise 0, or -1 with @p error */
int pcs_compat_has_old_plot_style(const char *directory, struct pcs_error *error);

#endif
