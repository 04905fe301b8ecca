/*
 * What `validate` says about finished experiments, in the terminal and as Markdown.
 */
#ifndef PCS_CLI_VALIDATE_VERDICT_H
#define PCS_CLI_VALIDATE_VERDICT_H

#include "sim/tools/validate/experiment.h"

/** Report on stderr each figure that is further off than allowed. @return how many there are */
int pcs_validate_report_misses(const struct pcs_experiment_list *list);

/** Print the summary, the table and the numbered notes on stdout. */
void pcs_validate_print_text(const struct pcs_experiment_list *list);

/** Print a struct pcs_experiment_list as a page. @return as pcs_output_file_write() expects */
int pcs_validate_print_markdown(const void *experiments, FILE *out);

#endif
