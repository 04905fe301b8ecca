/*
 * Where a speedup belongs on an axis whose key does not apply to its setting. It holds along the
 * whole axis only if the baseline does not change there.
 */
#ifndef PCS_ANALYSIS_CHARTS_BASELINE_LEVELS_H
#define PCS_ANALYSIS_CHARTS_BASELINE_LEVELS_H

#include "analysis/labels/classes.h"
#include "analysis/report/report.h"

#define PCS_ANY_LEVEL (-1)

/**
 * @param jobs  divides the groups, so that only baselines of one class are alternatives; or NULL
 * @return for each group, its baseline's level of the key if the baselines change with it, or else
 *         PCS_ANY_LEVEL; to free()
 */
int *pcs_baseline_levels_create(const struct pcs_report *report, const struct pcs_dimension *key,
                                const struct pcs_classes *jobs);

#endif
