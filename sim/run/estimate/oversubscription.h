/*
 * How crowded a job's links are, from the routes of a few typical exchanges.
 */
#ifndef PCS_RUN_ESTIMATE_OVERSUBSCRIPTION_H
#define PCS_RUN_ESTIMATE_OVERSUBSCRIPTION_H

#include "sim/scenario/scenario.h"

/**
 * @param scaled  the scenario as the ranks run it
 * @return what the flows on a message's busiest link could send, divided by that link's bandwidth,
 *         as a mean over messages: 1 without congestion, and also if it cannot be found
 */
double pcs_estimate_oversubscription(const struct pcs_scenario *scaled);

#endif
