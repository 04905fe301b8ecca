/*
 * A user's text as a gnuplot string that is never interpreted.
 */
#ifndef PCS_ANALYSIS_CHARTS_GNUPLOT_TEXT_H
#define PCS_ANALYSIS_CHARTS_GNUPLOT_TEXT_H

#include <stdio.h>

/** Write a string constant. Control characters and bytes that are not UTF-8 become '?'. */
void pcs_gnuplot_string(const char *text, FILE *out);

/** The same for the label of a tic, which gnuplot reads as a format. */
void pcs_gnuplot_tic_label(const char *text, FILE *out);

#endif
