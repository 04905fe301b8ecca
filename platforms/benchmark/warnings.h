/*
 * What every command says about a file of benchmark output.
 */
#ifndef PCS_PLATFORMS_BENCHMARK_WARNINGS_H
#define PCS_PLATFORMS_BENCHMARK_WARNINGS_H

#include "platforms/benchmark/benchmark.h"

/** Append text. The caller ends each warning with a newline, as the functions below do. */
__attribute__((format(printf, 2, 3))) void
pcs_benchmark_warn(char warnings[PCS_BENCHMARK_WARNINGS_SIZE], const char *format, ...);

/** Name each sign that the benchmark did not measure what a job does. */
void pcs_benchmark_warn_of_facts(const struct pcs_benchmark *b,
                                 char warnings[PCS_BENCHMARK_WARNINGS_SIZE]);

/** Name each part of the file that was not used. */
void pcs_benchmark_warn_of_file(const struct pcs_benchmark *b,
                                char warnings[PCS_BENCHMARK_WARNINGS_SIZE]);

/** Append one line if the runs disagree at a size from which the time of @p bytes is taken, unless
 *  pcs_benchmark_warn_of_file() names that size. */
void pcs_benchmark_warn_of_size(const struct pcs_benchmark *b, uint64_t bytes,
                                char warnings[PCS_BENCHMARK_WARNINGS_SIZE]);

#endif
