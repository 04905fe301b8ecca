/*
 * Suites of pcollsim commands that show how time and memory grow with ranks and buckets.
 */
#ifndef PCS_CLI_BENCH_SCALING_H
#define PCS_CLI_BENCH_SCALING_H

#include "sim/cli/bench/timing.h"

struct pcs_bench_scaling {
    const char *suite;
    const char *baseline; /**< the absolute path of another pcollsim to time beside it, or NULL */
    int ranks_max;        /**< larger cases are left out */
    bool is_markdown;
};

/** @return whether the suite exists and has a case that is small enough */
bool pcs_bench_scaling_has_cases(const struct pcs_bench_scaling *request);

/** Measure, and print a table. @return an exit code, after a message */
int pcs_bench_scaling_run(const struct pcs_bench_scaling *request,
                          struct pcs_bench_session *session);

#endif
