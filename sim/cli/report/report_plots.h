/*
 * pcollsim report --plots: each plot as PNG and SVG, beside its data and a self-contained script.
 * With --plot, one figure.
 */
#ifndef PCS_CLI_REPORT_REPORT_PLOTS_H
#define PCS_CLI_REPORT_REPORT_PLOTS_H

#include "analysis/charts/chart.h"
#include "sim/cli/report/plotting.h"
#include "sim/run/signals.h"

/**
 * Write all plots of a finished report into the directory @p path.
 *
 * @param signals  held by the caller; the work stops when one of them is pending
 * @return an exit code, after a message if it is bad
 */
int pcs_report_plots(const struct pcs_report *report, const char *path,
                     const struct pcs_signals *signals);

/** Write the data and the script of a chart that has points, and queue it. */
bool pcs_report_plot_chart(struct pcs_plotting *plotting, const struct pcs_chart *chart);

/** Matches the files that gnuplot draws, as for pcs_output_file_check(). The second line of a PDF
 *  tells cairo's from a paper that TeX has set. */
#define PCS_FIGURE_SIGNATURE "^%PDF-[^\n]*\n%\xb5\xed\xae\xfb|^.PNG\r\n|<desc>Produced by GNUPLOT"

/** Draw one metric to the file @p path. @param format  "pdf", "svg" or "png"
 *  @return an exit code, after a message if it is bad */
int pcs_report_figure(const struct pcs_report *report, const char *metric, const char *path,
                      const char *format, const struct pcs_signals *signals);

enum pcs_plots_outcome {
    PCS_PLOTS_DRAWN,
    PCS_PLOTS_NO_GNUPLOT,
    PCS_PLOTS_FAILED,
    PCS_PLOTS_INTERRUPTED,
};

/** Draw those of the selected plots for which the report has data, as pcs_report_plots() does.
 *  A message is printed for each failure, but not if gnuplot is missing. */
enum pcs_plots_outcome pcs_report_draw_selection(const struct pcs_report *report,
                                                 const struct pcs_plot_selection *selection,
                                                 const struct pcs_signals *signals);

#endif
