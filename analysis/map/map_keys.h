/*
 * Which two keys span the map. The runs decide this, not the sweep file, so a results.csv alone
 * gives the same map.
 */
#ifndef PCS_ANALYSIS_MAP_MAP_KEYS_H
#define PCS_ANALYSIS_MAP_MAP_KEYS_H

#include "analysis/report/settings.h"

/** Find the two independent ordered keys with the most values. Ties go by name.
 *  @param keys  gets them in that order, or NULL twice if there are none
 *  @return 0, or -1 when out of memory */
int pcs_map_choose_keys(const struct pcs_report *report, const struct pcs_settings *settings,
                        const struct pcs_dimension *keys[2]);

#endif
