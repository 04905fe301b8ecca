/*
 * The value of --platform: a preset as people type it, a model, a mapping with the keys of
 * `platform`, a spec file, or benchmark output.
 */
#ifndef PCS_CLI_COMPARE_PLATFORM_OPTION_H
#define PCS_CLI_COMPARE_PLATFORM_OPTION_H

#include "platforms/benchmark/benchmark.h"

struct pcs_platform_option {
    char *yaml; /**< the section `platform` of a scenario */
    char *name; /**< for the reader */
    bool is_benchmark;
    struct pcs_benchmark benchmark;
    struct pcs_benchmark_fit fit; /**< borrows the benchmark, so the option must not be moved */
};

/**
 * Read the value @p text, which may be NULL. Blocks.
 *
 * @param option  zeroed; to be released whatever the result
 * @return 0, or -1 with @p error
 */
int pcs_platform_option_read(const char *text, struct pcs_benchmark_job job,
                             struct pcs_platform_option *option, struct pcs_error *error);
void pcs_platform_option_fini(struct pcs_platform_option *option);

#endif
