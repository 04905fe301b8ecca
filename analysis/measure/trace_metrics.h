/*
 * The metrics that are not columns of summary.csv. A metric that cannot be computed, such as a mean
 * of nothing, is NAN and is left out of the list.
 */
#ifndef PCS_ANALYSIS_MEASURE_TRACE_METRICS_H
#define PCS_ANALYSIS_MEASURE_TRACE_METRICS_H

#include "analysis/measure/tally.h"

/** Add the metrics that need steps.csv. This sorts the tally's latencies. */
void pcs_add_step_metrics(struct pcs_tally *tally, struct pcs_metrics *metrics);
/** Add their breakdown by rank, step and staleness. */
void pcs_add_step_parts(const struct pcs_tally *tally, struct pcs_metrics *metrics);

/** Add the metrics that need rounds.csv. */
void pcs_add_round_metrics(const struct pcs_tally *tally, struct pcs_metrics *metrics);
/** Add their breakdown by round and by number of ranks. */
void pcs_add_round_parts(const struct pcs_tally *tally, struct pcs_metrics *metrics);

/** @return the probability that exactly @p arrived ranks have called when a round starts, in
 *  closed form; NAN if the run's rule has none */
double pcs_arrival_probability(const struct pcs_run *run, int arrived);

#endif
