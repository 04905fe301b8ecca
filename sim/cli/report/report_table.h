/*
 * A report as tables for people.
 */
#ifndef PCS_CLI_REPORT_REPORT_TABLE_H
#define PCS_CLI_REPORT_REPORT_TABLE_H

#include <stdio.h>

#include "analysis/report/report.h"

/** Print the report, for the width of the terminal. @return 0, as all formats of a report do */
int pcs_report_print(const struct pcs_report *report, FILE *out);

/** Print only what a CSV cannot show: uncorrected goodput, and why a finding is void. */
void pcs_report_warn(const struct pcs_report *report, FILE *out);

/**
 * Print a report on FOLDER/summary.csv, or on a sweep's FOLDER/results.csv, to stdout. Blocks.
 *
 * @param has_barrier  the runs have a barrier, which a summary.csv does not say
 * @return 0, or -1 after a message on stderr
 */
int pcs_report_show(const char *command, const char *folder, const char *file, bool has_barrier);

#endif
