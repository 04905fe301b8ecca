/*
 * The warnings and notes about a benchmark file that the command prints outside its summary.
 */
#ifndef PCS_CLI_PLATFORM_BENCHMARK_NOTES_H
#define PCS_CLI_PLATFORM_BENCHMARK_NOTES_H

#include "platforms/benchmark/benchmark.h"

/** Print them on stderr. @param bytes  the size of the allreduce that was fitted */
void pcs_platform_print_benchmark_notes(const struct pcs_benchmark *benchmark, uint64_t bytes);

/** Warn on stderr if the links that are fitted to @p benchmark include an unmeasured network. */
void pcs_platform_warn_of_one_node(const struct pcs_benchmark *benchmark);

#endif
