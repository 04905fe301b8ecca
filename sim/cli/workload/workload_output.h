/*
 * What `pcollsim workload` writes. The printers are callbacks of pcs_output_file_write().
 */
#ifndef PCS_CLI_WORKLOAD_WORKLOAD_OUTPUT_H
#define PCS_CLI_WORKLOAD_WORKLOAD_OUTPUT_H

#include <stdio.h>

#include "workloads/distributions/sample.h"

#define PCS_WORKLOAD_FIGURES 17

struct pcs_workload_figures {
    struct pcs_workload_figure {
        char name[32];
        double sampled_s, exact_s, standard_error_s; /**< NAN if unknown */
    } items[PCS_WORKLOAD_FIGURES];
    int n, ranks;
};

/** Compute the sampled and the exact figures. This sorts the draws. */
void pcs_workload_figures_find(struct pcs_sample *sample, struct pcs_workload_figures *figures);

int pcs_workload_print_table(const void *figures, FILE *out);
int pcs_workload_print_csv(const void *figures, FILE *out);
int pcs_workload_print_histogram(const void *sample, FILE *out);
/** The draws must not have been sorted yet. */
int pcs_workload_print_draws(const void *sample, FILE *out);

#endif
