/*
 * The option --where of `report`.
 */
#ifndef PCS_ANALYSIS_REPORT_WHERE_H
#define PCS_ANALYSIS_REPORT_WHERE_H

#include "analysis/report/report.h"

/** Mark the runs that meet the conditions in the options, once their keys are known.
 *  @return 0 if there is one, or -1 with the error filled */
int pcs_report_where(const struct pcs_report *report, bool *is_selected, struct pcs_error *error);

#endif
