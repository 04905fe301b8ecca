/*
 * The part of a report's page that draws what the ranks do in a few steps.
 */
#ifndef PCS_ANALYSIS_REPORT_PAGE_PAGE_TIMELINES_H
#define PCS_ANALYSIS_REPORT_PAGE_PAGE_TIMELINES_H

#include "analysis/report/report.h"

/**
 * Draw a run of a group below its baseline, if they have all their steps. Blocks.
 *
 * @param best  the group that the headline speaks of; NULL selects the first with a baseline
 */
void pcs_report_page_timelines(const struct pcs_report *report, const struct pcs_report_group *best,
                               FILE *out);

#endif
