/*
 * The key that a user means by its ending, such as "taper" for platform.taper.
 */
#ifndef PCS_ANALYSIS_LABELS_KEY_ENDING_H
#define PCS_ANALYSIS_LABELS_KEY_ENDING_H

#include "analysis/labels/dimension.h"
#include "sim/base/text/error.h"

/**
 * Find the key that ends in @p word, or that tables call so. A whole key wins over an ending, also
 * without its prefix "collective.".
 *
 * @return its index; @p n if there is none; or -1 with the error filled if there are several
 */
int pcs_key_find_by_ending(const struct pcs_dimension *keys, int n, const char *word,
                           struct pcs_error *error);

#endif
