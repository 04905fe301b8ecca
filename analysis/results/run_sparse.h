/*
 * Stored runs of the sparse kinds, and those with collective.sparse.
 */
#ifndef PCS_ANALYSIS_RESULTS_RUN_SPARSE_H
#define PCS_ANALYSIS_RESULTS_RUN_SPARSE_H

#include "analysis/results/run.h"

/** @return whether one of @p n runs is sparse; the kind `dense` counts as a sparse kind */
bool pcs_runs_have_sparse(const struct pcs_run *runs, int n);

/** Judge the caveat `density` anew for the run's warm-up, if its sparse.csv has all steps. Without
 *  a readable file, the stored caveat stands. Blocks. @return 0, or -1 when out of memory */
int pcs_run_check_density(struct pcs_run *run, struct pcs_error *error);

#endif
