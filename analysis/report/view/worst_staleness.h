/*
 * The worst case behind the column "max", which is a mean of the runs' maxima.
 */
#ifndef PCS_ANALYSIS_REPORT_VIEW_WORST_STALENESS_H
#define PCS_ANALYSIS_REPORT_VIEW_WORST_STALENESS_H

#include "analysis/report/view/report_view.h"

/** Append a sentence if the runs of a setting differ in their maximum. A brief or a long table gets
 *  only the greatest worst case. A brief view must have chosen its rows in front. */
void pcs_view_explain_max(const struct pcs_report *report, const struct pcs_report_view *view,
                          struct pcs_string *legend);

#endif
