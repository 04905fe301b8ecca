/*
 * `pcollsim platform --fit` for a cluster of GPUs. There the sums are part of the links, which are
 * fitted to the job's ranks and buckets as `compare` fits them.
 */
#ifndef PCS_CLI_PLATFORM_GPU_FIT_H
#define PCS_CLI_PLATFORM_GPU_FIT_H

#include "platforms/benchmark/benchmark.h"
#include "sim/scenario/scenario.h"

/** Print the line `platform:` that reproduces the benchmark in @p path for @p job. Blocks. */
enum pcs_status pcs_platform_fit_gpus(const struct pcs_scenario *job, const char *path,
                                      struct pcs_benchmark_job given, struct pcs_error *error);

#endif
