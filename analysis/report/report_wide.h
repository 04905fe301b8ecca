/*
 * The wide CSV of a report, which is made for plotting: one row for each setting.
 */
#ifndef PCS_ANALYSIS_REPORT_WIDE_H
#define PCS_ANALYSIS_REPORT_WIDE_H

#include "analysis/report/report.h"

/** Write a finished report. @return 0, or -1 when writing failed (errno is set) */
int pcs_report_wide(const struct pcs_report *report, FILE *out);

#endif
