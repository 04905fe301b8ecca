/*
 * A user's text as a gnuplot string that is never interpreted.
 */
#ifndef PCS_ANALYSIS_CHARTS_GNUPLOT_TEXT_H
#define PCS_ANALYSIS_CHARTS_GNUPLOT_TEXT_H

#include <stdio.h>

/** Write a string constant. Control characters and bytes that are not UTF-8 become '?'. */
void pcs_gnuplot_string(const char *text, FILE *out);

/** The same, broken into lines of at most @p length characters. */
void pcs_gnuplot_wrapped(const char *text, int length, FILE *out);

/** The same for the label of a tic, which gnuplot reads as a format. */
void pcs_gnuplot_tic_label(const char *text, int length, FILE *out);

/** The size of a text, in characters. */
struct pcs_text_size {
    int length, lines;
};

/** @return the size of what pcs_gnuplot_wrapped() writes */
struct pcs_text_size pcs_gnuplot_measure(const char *text, int length);

#endif
