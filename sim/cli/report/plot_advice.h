/*
 * What `report --plots` says about its plots: which to open first, which are missing, and how to
 * get a PDF.
 */
#ifndef PCS_CLI_REPORT_PLOT_ADVICE_H
#define PCS_CLI_REPORT_PLOT_ADVICE_H

#include "sim/cli/report/plotting.h"

#define PCS_PDF_COMMAND "gnuplot -e \"formats='pdf'\" "
#define PCS_PDF_HINT "for a PDF, use --plots DIR, and then run `" PCS_PDF_COMMAND "DIR/NAME.gp`"

/** Names of plots; each may be NULL. */
struct pcs_plot_advice {
    const char *first, *second;
    const char *speedup; /**< shows that of the table, which `speedup` usually does not */
};

/** Choose among the staged plots. @param x  the axis of the charts; NULL if there are none */
struct pcs_plot_advice pcs_plot_advice_choose(const struct pcs_plotting *plotting,
                                              const struct pcs_dimension *x);

void pcs_plot_advice_print(const struct pcs_plot_advice *advice,
                           const struct pcs_plotting *plotting);

#endif
