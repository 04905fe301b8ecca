/*
 * Stochastic gradient descent, plain or with momentum, at a rate that is constant or falls in
 * steps.
 */
#ifndef PCS_TRAIN_OPTIMIZER_H
#define PCS_TRAIN_OPTIMIZER_H

#include "workloads/train/spec.h"

/** @return the rate of @p step: rate * decay^(step / decay_every) */
double pcs_train_rate(const struct pcs_train_spec *spec, uint32_t step);

/**
 * v = momentum * v + gradient; weights = weights - rate(step) * v.
 *
 * @param gradient  mean over the batch, as many elements as weights
 * @param velocity  v, first 0; NULL without momentum
 */
void pcs_train_update(const struct pcs_train_spec *spec, uint32_t step, const double *gradient,
                      double *weights, double *velocity);

#endif
