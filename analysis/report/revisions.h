/*
 * Runs from before and after a correction must be neither paired nor averaged.
 */
#ifndef PCS_ANALYSIS_REPORT_REVISIONS_H
#define PCS_ANALYSIS_REPORT_REVISIONS_H

#include "analysis/report/report.h"

/** Set `is_outdated` of the runs. If any is, give all runs their revisions as keys.
 *  @return 0, or -1 without memory */
int pcs_report_add_revisions(struct pcs_report *report);

#endif
