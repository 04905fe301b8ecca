/*
 * The files of `compare`: compare.csv, compare.html and schedules/. Both functions block, and
 * return an exit code after a message.
 */
#ifndef PCS_CLI_COMPARE_OUTPUTS_H
#define PCS_CLI_COMPARE_OUTPUTS_H

#include "sim/cli/compare/question.h"
#include "sim/tools/compare/comparison.h"

/** Create the directories, and check that no output would destroy a file of the user's. */
int pcs_compare_prepare_outputs(const struct pcs_compare_values *values,
                                const struct pcs_compare_job *job, const struct pcs_words *inputs);

int pcs_compare_write_outputs(const struct pcs_compare_values *values,
                              const struct pcs_comparison *comparison);

#endif
