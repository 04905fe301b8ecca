/*
 * The summary of `validate`: how many measurements are reproduced, what they test, and which are
 * not reproduced.
 */
#ifndef PCS_CLI_VALIDATE_SUMMARY_H
#define PCS_CLI_VALIDATE_SUMMARY_H

#include "sim/tools/validate/experiment.h"

/** Print paragraphs that suit both the terminal and Markdown; nothing without published figures. */
void pcs_validate_print_summary(const struct pcs_experiment_list *list, FILE *out);

#endif
