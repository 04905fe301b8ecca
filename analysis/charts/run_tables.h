/*
 * The data behind the plots of a single run. The tables stay small however long the run is.
 */
#ifndef PCS_ANALYSIS_CHARTS_RUN_TABLES_H
#define PCS_ANALYSIS_CHARTS_RUN_TABLES_H

#include "analysis/measure/tally.h"

struct pcs_run_plot {
    const char *name; /**< of its script in analysis/plots, without the extension */
    const char *data; /**< likewise of the CSV file */
    bool (*applies)(const struct pcs_tally *tally);
    void (*write_data)(const struct pcs_tally *tally, FILE *out);
};

/** All plots of a run; the last has no name. */
extern const struct pcs_run_plot pcs_run_plots[];

#define PCS_LOSS_HEADER "series,time_s,loss\n"

/** @return the number of steps that have a finite loss */
size_t pcs_loss_curve_length(const struct pcs_tally *tally);

/** Append a run's loss curve to a table with the header above. */
void pcs_loss_curve_write(const struct pcs_tally *tally, const char *series, FILE *out);

#endif
