/*
 * The step time and the share on time of a run, which tables, plots and CSV files all take from
 * here.
 */
#ifndef PCS_ANALYSIS_MEASURE_STEP_TIME_METRIC_H
#define PCS_ANALYSIS_MEASURE_STEP_TIME_METRIC_H

#include "analysis/measure/tally.h"

/** Add step_time_s and on_time_share, after the metrics of the run's summary. */
void pcs_add_step_time_metrics(struct pcs_run *run, const struct pcs_tally *tally);

#endif
