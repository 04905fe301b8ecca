/*
 * pcollsim platform SCENARIO --fit FILE: the fitted cost of a sum, or on GPUs the fitted links, and
 * how far to trust the fit.
 */
#ifndef PCS_CLI_PLATFORM_PLATFORM_FIT_H
#define PCS_CLI_PLATFORM_PLATFORM_FIT_H

#include "platforms/benchmark/benchmark.h"
#include "sim/scenario/scenario.h"

/** @param given  the options that describe the benchmark. @return an exit code, after a message */
int pcs_platform_fit_run(const struct pcs_scenario *job, const char *path,
                         struct pcs_benchmark_job given);

#endif
