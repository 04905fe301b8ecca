/*
 * The goodput of a stored run, and the figures that its summary may lack.
 */
#ifndef PCS_ANALYSIS_MEASURE_GOODPUT_METRIC_H
#define PCS_ANALYSIS_MEASURE_GOODPUT_METRIC_H

#include "analysis/results/run.h"

/** @return the share of a run's measured work that counts, given that share of its gradients; NAN
 *  if the run's results do not determine it */
double pcs_run_counted_share(const struct pcs_run *run, double counted_gradients);

/** Fill the missing figures of a run that its other columns and its scenario determine. */
void pcs_run_add_missing_figures(struct pcs_run *run);

/** @return NAN if it is not known */
double pcs_run_goodput(const struct pcs_run *run);

#endif
