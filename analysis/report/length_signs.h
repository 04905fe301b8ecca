/*
 * The evidence that the runs of a group give for the caveat short-run.
 */
#ifndef PCS_ANALYSIS_REPORT_LENGTH_SIGNS_H
#define PCS_ANALYSIS_REPORT_LENGTH_SIGNS_H

#include "analysis/report/report.h"

/** The runs must have been paired. */
struct pcs_length_signs pcs_report_length_signs(const struct pcs_report *report,
                                                const struct pcs_report_group *group);

#endif
