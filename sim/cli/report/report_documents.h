/*
 * The terminal's table of a report, with all its rows, for a document. The sentences that explain
 * its columns and its caveats go with it.
 */
#ifndef PCS_CLI_REPORT_REPORT_DOCUMENTS_H
#define PCS_CLI_REPORT_REPORT_DOCUMENTS_H

#include <stdio.h>

#include "analysis/report/report.h"

#define PCS_LATEX_SIGNATURE "% Written by pcollsim report."

/** Write a `tabular` for booktabs, with the sentences as comments. @return 0 */
int pcs_report_latex(const struct pcs_report *report, FILE *out);

/** Write a table, with the sentences as paragraphs. @return 0 */
int pcs_report_markdown(const struct pcs_report *report, FILE *out);

#endif
