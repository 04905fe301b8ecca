/*
 * Eager-SGD with real arithmetic on one rank: gradients of a model, and what a sum of them does to
 * the rank's weights.
 *
 * Vectors have as many elements as the scenario's gradient and its type. None of the functions
 * takes simulated time (the scenario's workload stands for their work) or blocks.
 */
#ifndef PCS_RUN_TRAINING_H
#define PCS_RUN_TRAINING_H

#include "sim/pcoll/net/engine.h"
#include "sim/run/rank/training_board.h"

struct pcs_training;

/**
 * @param scenario  borrowed until it is destroyed, as are the others
 * @param board     of all ranks
 * @param host      this rank's clock
 * @return NULL when there is no memory
 */
struct pcs_training *pcs_training_create(const struct pcs_scenario *scenario,
                                         struct pcs_training_board *board,
                                         const struct pcoll_host *host);
/** NULL is allowed. */
void pcs_training_destroy(struct pcs_training *training);

/** Write the gradient of @p step, the next one; the weights are those after the apply before. Where
 *  weights are averaged, change them by it and write them. */
enum pcoll_status pcs_training_gradient(struct pcs_training *training, uint32_t step,
                                        void *gradient);

/**
 * Use @p result, what the call of @p step returned: a sum, which is divided by the number of ranks,
 * however many of them were in it, and given to the optimizer. After the closing round of a run
 * with flush @p step is the number of steps.
 *
 * @param outcome  the rounds that it is a sum of, and who took part
 */
enum pcoll_status pcs_training_apply(struct pcs_training *training, uint32_t step,
                                     const void *result, const struct pcoll_outcome *outcome);

/** @return the loss to record for @p step, or NAN; asked for after apply */
double pcs_training_loss(const struct pcs_training *training, uint32_t step);

/** @return whether the run ends with the step just applied: the same on all ranks */
bool pcs_training_is_done(const struct pcs_training *training);

/** Measure what is due after @p step, a step whose call was not applied. */
enum pcoll_status pcs_training_measure(struct pcs_training *training, uint32_t step);

/** Write the weights to @p vector, or take the mean from their @p sum over all ranks. */
void pcs_training_get_weights(const struct pcs_training *training, void *vector);
void pcs_training_set_weights(struct pcs_training *training, const void *sum);

#endif
