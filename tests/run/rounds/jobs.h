/*
 * Scenarios for the tests of the round-level model, and their results on both levels.
 */
#ifndef PCS_TESTS_ROUNDS_JOBS_H
#define PCS_TESTS_ROUNDS_JOBS_H

#include "sim/run/rounds/rounds.h"

/** @param rule  keys of `collective`, such as "kind=quorum arrivals=50%" */
struct pcs_scenario load_job(const char *text, const char *rule);

/** @return the step time and the fate of the gradients on the built-in machine */
struct pcs_rounds_totals run_by_messages(const struct pcs_scenario *scenario);

/** @param bounds  filled unless it is NULL */
struct pcs_rounds_totals run_by_rounds(const struct pcs_scenario *scenario,
                                       struct pcs_rounds_bounds *bounds);

#endif
