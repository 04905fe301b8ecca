/*
 * A report as tables for people.
 */
#ifndef PCS_CLI_REPORT_REPORT_TABLE_H
#define PCS_CLI_REPORT_REPORT_TABLE_H

#include <stdio.h>

#include "analysis/report/view/report_view.h"
#include "sim/base/text/text_table.h"

/** Write the first rows of a view's table. */
void pcs_report_write_table(const struct pcs_report *report, const struct pcs_report_view *view,
                            int rows_n, enum pcs_table_form form, FILE *out);

/** Print the report, for the width of the terminal. @return 0, as all formats of a report do */
int pcs_report_print(const struct pcs_report *report, FILE *out);

#define PCS_LATEX_SIGNATURE "% Written by pcollsim report."

/** Write the terminal's table with all its rows. The sentences that explain it and its caveats
 *  follow as comments of LaTeX, or as paragraphs of Markdown. @return 0 */
int pcs_report_latex(const struct pcs_report *report, FILE *out);
int pcs_report_markdown(const struct pcs_report *report, FILE *out);

/** Print only what a file cannot show: uncorrected goodput, and why a finding is void.
 *  @param names_caveats  the file names them, as a CSV does; otherwise the decisive ones follow */
void pcs_report_warn(const struct pcs_report *report, bool names_caveats, FILE *out);

/**
 * Print a report on FOLDER/summary.csv, or on a sweep's FOLDER/results.csv, to stdout. Blocks.
 *
 * @param has_barrier  the runs have a barrier, which a summary.csv does not say
 * @return 0, or -1 after a message on stderr
 */
int pcs_report_show(const char *command, const char *folder, const char *file, bool has_barrier);

#endif
