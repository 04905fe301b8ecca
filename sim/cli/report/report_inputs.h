/*
 * Finding the runs that the operands of `report` stand for.
 */
#ifndef PCS_CLI_REPORT_REPORT_INPUTS_H
#define PCS_CLI_REPORT_REPORT_INPUTS_H

#include "analysis/report/report.h"

/**
 * Add the runs of a result folder, a directory of result folders, a finished or unfinished sweep,
 * a results.csv or a steps.csv.
 *
 * @return 0, or -1 with the error filled
 */
int pcs_report_add_operand(struct pcs_report *report, const char *path, struct pcs_error *error);

#endif
