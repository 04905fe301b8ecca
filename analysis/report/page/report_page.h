/*
 * pcollsim report --format html: one file that needs no network.
 */
#ifndef PCS_ANALYSIS_REPORT_PAGE_REPORT_PAGE_H
#define PCS_ANALYSIS_REPORT_PAGE_REPORT_PAGE_H

#include <stdio.h>

#include "analysis/report/page/page_plots.h"

/**
 * Write the page. Reads the traces of two runs again. Blocks. The caller checks ferror().
 *
 * @param plots  to embed, or NULL
 */
void pcs_report_page(const struct pcs_report *report, const struct pcs_page_plots *plots,
                     FILE *out);

#endif
