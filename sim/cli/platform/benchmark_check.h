/*
 * pcollsim platform BENCHMARK --check: the fitted platforms, and measured beside simulated times.
 */
#ifndef PCS_CLI_PLATFORM_BENCHMARK_CHECK_H
#define PCS_CLI_PLATFORM_BENCHMARK_CHECK_H

#include "platforms/benchmark/benchmark.h"
#include "sim/cli/command.h"

/**
 * Fit, simulate and print. Blocks.
 *
 * @param ranks  of the job for which the line `platform:` is meant
 * @param set    keys that change the simulation, but not the fit
 * @return an exit code, after a message if it is not 0
 */
int pcs_platform_check_benchmark(const struct pcs_benchmark_fit *fit, int ranks,
                                 const struct pcs_option_list *set);

#endif
