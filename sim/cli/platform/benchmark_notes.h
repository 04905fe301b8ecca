/*
 * The warnings and notes about a benchmark file, for the options that print no summary of it.
 */
#ifndef PCS_CLI_PLATFORM_BENCHMARK_NOTES_H
#define PCS_CLI_PLATFORM_BENCHMARK_NOTES_H

#include "platforms/benchmark/benchmark.h"

/** Print them on stderr. @param bytes  the size of the allreduce that was fitted */
void pcs_platform_print_benchmark_notes(const struct pcs_benchmark *benchmark, uint64_t bytes);

#endif
