/*
 * What the scenario of a stored run says about its random draws. Where only some keys of the
 * scenario are known, nothing is found.
 */
#ifndef PCS_ANALYSIS_RESULTS_STATED_CHANCE_H
#define PCS_ANALYSIS_RESULTS_STATED_CHANCE_H

#include "analysis/results/run.h"

/** @return whether the compute time or the delay contains the model slow-rank */
bool pcs_run_has_slow_rank(const struct pcs_run *run);

/** @return whether the seed chooses times that then last for the whole run, however long it is */
bool pcs_run_has_lasting_times(const struct pcs_run *run);

/** @return whether all ranks are known to have the same compute times in the long run */
bool pcs_run_has_equal_ranks(const struct pcs_run *run);

/** @return what the seed draws once for the run, such as "the placement"; NULL if nothing is */
const char *pcs_run_single_draw(const struct pcs_run *run);

/**
 * Find the rarest delay that has a stated probability and matters. The scenario must be whole.
 *
 * @param least_s  the mean time per step, summed over the ranks, from which a delay matters
 * @return how often it is expected in one step on any rank; INFINITY if there is none
 */
double pcs_run_rarest_delay(const struct pcs_run *run, double least_s);

#endif
