/*
 * Simulating a scenario with free messages, to learn whether a figure depends on the network.
 */
#ifndef PCS_VALIDATE_FREE_MESSAGES_H
#define PCS_VALIDATE_FREE_MESSAGES_H

#include "sim/run/simulate.h"

/**
 * As pcs_simulate(), but on one switch with links of 2,000 GB/s, the fastest that a model accepts,
 * and without latency. Compute times, delays, host costs and the schedule stay those of the
 * scenario.
 *
 * @return PCS_BAD_INPUT for kind mpi with slow hosts or replicas, which need the network model
 */
enum pcs_status pcs_simulate_with_free_messages(const struct pcs_scenario *scenario,
                                                struct pcs_recorder *recorder,
                                                struct pcs_error *error);

#endif
