/*
 * The option --where of `report`.
 */
#ifndef PCS_CLI_REPORT_WHERE_H
#define PCS_CLI_REPORT_WHERE_H

#include "analysis/report/report.h"

/** The function `select` of struct pcs_report_options. It takes the conditions from `where`. */
int pcs_report_where(const struct pcs_report *report, bool *is_selected, struct pcs_error *error);

#endif
