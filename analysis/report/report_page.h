/*
 * pcollsim report --format html: one file that needs no network.
 */
#ifndef PCS_ANALYSIS_REPORT_REPORT_PAGE_H
#define PCS_ANALYSIS_REPORT_REPORT_PAGE_H

#include <stdio.h>

#include "analysis/report/report.h"

/**
 * Write the page. Reads the traces of two runs again. Blocks.
 *
 * @return 0, or -1 when out of memory; the caller checks the stream with ferror()
 */
int pcs_report_page(const struct pcs_report *report, FILE *out);

#endif
