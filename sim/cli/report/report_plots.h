/*
 * pcollsim report --plots: each plot as PNG and SVG, beside its data and a self-contained script.
 */
#ifndef PCS_CLI_REPORT_REPORT_PLOTS_H
#define PCS_CLI_REPORT_REPORT_PLOTS_H

#include "analysis/report/report.h"
#include "sim/run/signals.h"

/**
 * Write all plots of a finished report into the directory @p path.
 *
 * @param x_key    the key for the x axis, or NULL to choose one
 * @param signals  held by the caller; the work stops when one of them is pending
 * @return an exit code, after a message if it is bad
 */
int pcs_report_plots(const struct pcs_report *report, const char *path, const char *x_key,
                     const struct pcs_signals *signals);

#endif
