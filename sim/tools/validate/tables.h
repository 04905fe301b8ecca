/*
 * The CSV tables that `validate` writes. Those without an error are a pcs_print_function.
 */
#ifndef PCS_VALIDATE_TABLES_H
#define PCS_VALIDATE_TABLES_H

#include "sim/tools/validate/experiment.h"

/** One row per figure of a struct pcs_experiment_list. */
int pcs_validate_print_figures(const void *experiments, FILE *out);

/* The next two take a list whose only experiment is microbench. */

/** One row per message size and kind. */
int pcs_validate_print_latencies(const void *experiments, FILE *out);

/** One row per run. */
int pcs_validate_print_latency_runs(const void *experiments, FILE *out);

/** Words and times of the experiment ok-topk. Blocks: it simulates some small scenarios as well.
 *  @return 0, or -1 with @p error */
int pcs_validate_print_sparse(const struct pcs_experiment *e, FILE *out, struct pcs_error *error);

#endif
