/*
 * The parts of a step as stacked bars: one for each setting, in the panels of the curves.
 */
#ifndef PCS_ANALYSIS_CHARTS_BREAKDOWN_H
#define PCS_ANALYSIS_CHARTS_BREAKDOWN_H

#include "analysis/charts/curves.h"

#define PCS_BREAKDOWN_NAME "time-breakdown"

void pcs_breakdown_write_data(const struct pcs_curves *curves, FILE *out);

/** Write commands that need the same definitions as those of pcs_chart_write_script(). */
void pcs_breakdown_write_script(const struct pcs_curves *curves, enum pcs_medium medium, FILE *out);

#endif
