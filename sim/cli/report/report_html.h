/*
 * pcollsim report --format html: the page, with plots that gnuplot draws in a temporary folder.
 */
#ifndef PCS_CLI_REPORT_REPORT_HTML_H
#define PCS_CLI_REPORT_REPORT_HTML_H

#include "analysis/report/report.h"

/** Write the page. If its plots cannot be drawn, it says why and is otherwise whole. Blocks.
 *  @return 0; -1 with errno; -2 after a message */
int pcs_report_html(const struct pcs_report *report, FILE *out);

#endif
