/*
 * The key that a user means by its ending, such as "taper" for platform.taper.
 */
#ifndef PCS_ANALYSIS_LABELS_KEY_ENDING_H
#define PCS_ANALYSIS_LABELS_KEY_ENDING_H

#include "analysis/labels/dimension.h"
#include "sim/base/text/error.h"

/** As pcs_ending_find(), for keys that tables may call by the member in which they differ. */
int pcs_key_find_by_ending(const struct pcs_dimension *keys, int n, const char *word,
                           struct pcs_error *error);

#endif
