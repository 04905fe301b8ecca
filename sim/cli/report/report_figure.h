/*
 * pcollsim report --plot: one chart of any metric, as one file.
 */
#ifndef PCS_CLI_REPORT_REPORT_FIGURE_H
#define PCS_CLI_REPORT_REPORT_FIGURE_H

#include "analysis/report/report.h"
#include "sim/run/signals.h"

/** Matches the files that gnuplot draws, as for pcs_output_file_check(). The second line of a PDF
 *  tells cairo's from a paper that TeX has set. */
#define PCS_FIGURE_SIGNATURE "^%PDF-[^\n]*\n%\xb5\xed\xae\xfb|^.PNG\r\n|<desc>Produced by GNUPLOT"

/** @param format  "pdf", "svg" or "png". @param signals  held by the caller
 *  @return an exit code, after a message if it is bad */
int pcs_report_figure(const struct pcs_report *report, const char *metric, const char *path,
                      const char *format, const struct pcs_signals *signals);

#endif
