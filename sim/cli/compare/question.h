/*
 * From the command line of `compare` to a request, with all the files that it names.
 */
#ifndef PCS_CLI_COMPARE_QUESTION_H
#define PCS_CLI_COMPARE_QUESTION_H

#include "platforms/benchmark/benchmark.h"
#include "sim/cli/import_files.h"
#include "sim/tools/compare/job/job.h"

/** Values of the command's options; NULL or 0 where one is not given. */
struct pcs_compare_values {
    const char *platform, *gradient, *rules, *layout, *machine, *output;
    uint64_t ranks, seeds, micro_batches, buckets, benchmark_ranks, benchmark_nodes;
    bool no_overlap, schedules;
    struct pcs_option_list measured;
    struct pcs_import_values import;
};

/** The value of --platform: a preset as people type it, a model, a mapping with the keys of
 *  `platform`, a spec file, or benchmark output. */
struct pcs_platform_option {
    char *yaml; /**< the section `platform` of a scenario */
    char *name; /**< for the reader */
    bool is_benchmark;
    struct pcs_benchmark benchmark;
    struct pcs_benchmark_fit fit; /**< borrows the benchmark, so the option must not be moved */
};

/** A request, and what it borrows. */
struct pcs_question {
    struct pcs_compare_request request;
    struct pcs_words inputs; /**< paths of the files that were read */
    struct pcs_words warnings;
    struct pcs_import_result measured;
    struct pcs_import_result whole; /**< all measured ranks, if only some are chosen */
    struct pcs_platform_option platform;
    struct pcs_real_run real_runs[PCS_COMPARE_REAL_RUNS_MAX];
    struct pcs_string name, whole_layout;
    char *path;
};

/** Blocks. The question must be released whatever the result. @return an exit code, after a message
 */
int pcs_question_read(struct pcs_question *question, const struct pcs_compare_values *values,
                      int operands_n, char **operands);

/** Print, in place of an answer, why the measured step is not reproduced, and what may help. */
void pcs_question_decline(const struct pcs_question *question, const char *reason);

void pcs_question_fini(struct pcs_question *question);

#endif
