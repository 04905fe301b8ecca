/*
 * How much waiting the shifted copies of a trace invent. They move a step that was slow on all
 * measured ranks to another step in each copy, where it acts as a straggler.
 */
#ifndef PCS_WORKLOADS_INVENTED_WAITING_H
#define PCS_WORKLOADS_INVENTED_WAITING_H

#include "workloads/delay.h"

/**
 * Estimate by which share the slowest of @p ranks ranks takes longer, on average over steps and
 * seeds, with the shifted copies in @p spec than it would with aligned ones.
 *
 * In a sum, the slowest times of extended traces add up, and any other model counts with its mean.
 * The result is deterministic, and the cost is linear in the size of the traces.
 * Thread-safe. GSL's error handler must be turned off.
 *
 * @param ranks  that draw from the model: all GPUs, if each GPU of a replica draws
 * @return 0.33 for 579 ms against 436 ms; 0 if no trace is extended by shifted copies, or if they
 *         are not slower; NAN when there is no memory
 */
double pcs_delay_invented_waiting(const struct pcs_delay_spec *spec, int ranks);

#endif
