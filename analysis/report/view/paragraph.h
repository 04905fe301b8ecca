/*
 * Sentences in lines of at most 80 columns, as the terminal shows them.
 */
#ifndef PCS_ANALYSIS_REPORT_VIEW_PARAGRAPH_H
#define PCS_ANALYSIS_REPORT_VIEW_PARAGRAPH_H

#include <stdio.h>

/** @param out  NULL only counts
 *  @return the number of lines in a file, so that no wording depends on the terminal */
int pcs_paragraph_print(const char *text, FILE *out);

#endif
