/*
 * Stored runs of the sparse kinds, and those with collective.sparse.
 */
#ifndef PCS_ANALYSIS_RESULTS_RUN_SPARSE_H
#define PCS_ANALYSIS_RESULTS_RUN_SPARSE_H

#include "analysis/results/run.h"

/** @return whether one of @p n runs is sparse; the kind `dense` counts as a sparse kind */
bool pcs_runs_have_sparse(const struct pcs_run *runs, int n);

/** If the run's sparse.csv has all steps, fill in the words that its figures lack, and judge the
 *  caveat `density` anew for its warm-up. Without a readable file, what was stored stands. */
void pcs_run_read_sparse(struct pcs_run *run);

#endif
