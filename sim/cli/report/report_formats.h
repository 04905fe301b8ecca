/*
 * The forms in which a report can be written, and which of them the options ask for.
 */
#ifndef PCS_CLI_REPORT_REPORT_FORMATS_H
#define PCS_CLI_REPORT_REPORT_FORMATS_H

#include <stdio.h>

#include "analysis/report/report.h"

struct pcs_report_format {
    const char *name;
    const char *extensions[6]; /**< of files that get it by default; ends with NULL */
    /** NULL for the image of one figure. @return 0; -1 with errno; -2 after a message */
    int (*write)(const struct pcs_report *report, FILE *out);
};

/** The arguments are the options --format, -o, --plot and --detail; texts may be NULL.
 *  @return the format, or NULL after a message about the usage */
const struct pcs_report_format *pcs_report_format_choose(const char *name, const char *output,
                                                         const char *plot, bool detail);

/** @return what follows the last dot in a file's name, or "". A number, as in sigma-0.3, is none.
 */
const char *pcs_report_extension(const char *path);

#endif
