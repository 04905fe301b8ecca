/*
 * What waiting for all would take with other compute times. Such a step depends on its slowest rank
 * alone, so it follows from the simulated baseline without another simulation.
 */
#ifndef PCS_COMPARE_BOUNDS_H
#define PCS_COMPARE_BOUNDS_H

#include "sim/scenario/scenario.h"
#include "sim/studies/compare/answer/answer.h"
#include "sim/studies/compare/steps/sequence.h"

/** How much of the allreduce a step of a given length leaves exposed. */
struct pcs_sync_model {
    double allreduce_s;
    double last_bucket; /**< share of the allreduce that can never overlap */
    double overlapping; /**< share of the compute time that follows the first bucket */
    double longest_s;   /**< compute time beyond this is a pause, which hides nothing */
};

/** Find the model that gives the simulated mean step of @p sync on @p sequence.
 * @param idle_allreduce_s  the allreduce on an idle network, or NAN */
struct pcs_sync_model pcs_sync_model_fit(const struct pcs_scenario *sync,
                                         const struct pcs_sequence *sequence, double step_s,
                                         double idle_allreduce_s);

/** @param is_balanced  whether each step's work is first spread evenly over all GPUs */
struct pcs_answer_sample pcs_sync_model_predict(const struct pcs_sync_model *model,
                                                const struct pcs_sequence *sequence,
                                                bool is_balanced);

#endif
