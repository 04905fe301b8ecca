/*
 * One axis for a key and its parent, such as the taper and the preset.
 */
#ifndef PCS_ANALYSIS_CHARTS_DEPENDENT_KEYS_H
#define PCS_ANALYSIS_CHARTS_DEPENDENT_KEYS_H

#include "analysis/report/settings.h"

/**
 * Give a parent a level for each combination with its dependent keys, which then follow from it.
 * A confounded key that names rows loses its numbers, and its labels say "groups = 9".
 *
 * @param joined  a second instance of @p plain
 * @param named   a key that is named even if it is confounded or follows from its parent, or -1
 */
void pcs_keys_join(struct pcs_settings *joined, const struct pcs_settings *plain, int named);

#endif
