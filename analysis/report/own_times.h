/*
 * A recording does not state its workload, so its own times are the only evidence of it.
 */
#ifndef PCS_ANALYSIS_REPORT_OWN_TIMES_H
#define PCS_ANALYSIS_REPORT_OWN_TIMES_H

#include "analysis/results/run_recording.h"

/** Fill `own` and `own_mean` of a measured recording. @return 0, or -1 when out of memory */
int pcs_own_times_measure(struct pcs_run *run);

/** @return whether two recordings may be repetitions of one workload */
bool pcs_own_times_are_same(const struct pcs_run *a, const struct pcs_run *b);

/** @return whether the own times are so similar that one recording can be the other's baseline */
bool pcs_own_times_are_comparable(const struct pcs_run *a, const struct pcs_run *b);

/** @return the difference of the mean own times, as a share of the shorter step */
double pcs_own_times_distance(const struct pcs_run *a, const struct pcs_run *b);

#endif
