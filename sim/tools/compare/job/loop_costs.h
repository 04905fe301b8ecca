/*
 * What the collectives of a measured loop cost besides the waiting in their barriers, which the
 * machines simulate. All ranks spend this time together, so it is added to the results.
 */
#ifndef PCS_COMPARE_LOOP_COSTS_H
#define PCS_COMPARE_LOOP_COSTS_H

#include "sim/tools/compare/job/job.h"

/** @return the mean time that these collectives add to a step of the job as it was measured */
double pcs_loop_cost_s(const struct pcs_compare_job *job);

/** Charge a sample in which the job waits for all, with its loop as it is. */
void pcs_loop_charge_waiting(const struct pcs_compare_job *job, struct pcs_answer_sample *sample);

/** Charge the sample of another rule. @param waiting  on the same times, and already charged */
void pcs_loop_charge_rule(const struct pcs_compare_job *job, int rule,
                          const struct pcs_answer_sample *waiting,
                          struct pcs_answer_sample *sample);

#endif
