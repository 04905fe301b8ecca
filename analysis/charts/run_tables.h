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

#endif
