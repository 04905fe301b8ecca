/*
 * What the results of a report rest on, beyond its caveats.
 */
#ifndef PCS_ANALYSIS_REPORT_VIEW_ASSUMPTIONS_H
#define PCS_ANALYSIS_REPORT_VIEW_ASSUMPTIONS_H

#include "analysis/report/report.h"
#include "sim/base/text/dictionary.h"

/** Add a paragraph for each distinct assumption of the runs. */
void pcs_report_find_assumptions(const struct pcs_report *report,
                                 struct pcs_dictionary *paragraphs);

#endif
