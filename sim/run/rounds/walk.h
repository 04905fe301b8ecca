/*
 * Analytic costs of one allreduce, found by walking along its schedule without simulating it.
 * They carry probed durations over to other bucket sizes and rank counts.
 */
#ifndef PCS_RUN_ROUNDS_WALK_H
#define PCS_RUN_ROUNDS_WALK_H

#include <stdatomic.h>

#include "platforms/network.h"
#include "sim/pcoll/net/engine.h"

/** An allreduce of one bucket among consecutive ranks. */
struct pcs_exchange {
    const struct pcs_network *network;
    const int *places; /**< of the ranks, in the network */
    int ranks;
    struct pcoll_spec spec;
    struct pcoll_costs costs;
};

/** The slowest rank's way through a schedule, if no two messages shared a link. */
struct pcs_walk {
    double total_s;
    double ring_s, fold_s; /**< the parts spent in rings, and in one-way transfers */
    int steps;
};

/** Without a network only the steps are counted. @return whether there was memory */
bool pcs_exchange_walk(const struct pcs_exchange *exchange, struct pcs_walk *walk);

/**
 * Find how long the busiest link needs for its traffic, a lower bound on the duration.
 *
 * @param groups  number of consecutive groups of ranks that run the exchange at the same time
 * @return seconds; negative if memory ran out or @p stop was set
 */
double pcs_exchange_bottleneck_s(const struct pcs_exchange *exchange, int groups,
                                 const atomic_bool *stop);

#endif
