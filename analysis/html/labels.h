/*
 * Texts that stay inside a drawing. SVG neither wraps nor shortens a text, and the reader's font is
 * unknown, so widths are estimated for a wide one (DejaVu Sans). All lengths are in pixels.
 *
 * A style holds classes of head.html, such as "small end".
 */
#ifndef PCS_ANALYSIS_HTML_LABELS_H
#define PCS_ANALYSIS_HTML_LABELS_H

#include <stdio.h>

#define PCS_LABEL_LINE_HEIGHT 18

struct pcs_label {
    char text[160];
};

double pcs_label_width(const char *text, const char *style);

/** Shorten a name to at most @p room. Names usually differ in their numbers, so it loses its words
 *  first and then its beginning: "node17.example.org:3" becomes "node17…3". */
struct pcs_label pcs_label_fit(const char *name, const char *style, double room);

/** Shorten name @p i of @p n likewise. If another of them would then read the same, the label ends
 *  with " #" and @p i. */
struct pcs_label pcs_label_fit_among(char *const *names, int n, int i, const char *style,
                                     double room);

/** @return into how many lines pcs_label_draw_lines() breaks the text */
int pcs_label_count_lines(const char *text, const char *style, double room);

/** Draw a text at the left edge, in lines of at most @p room. @param y  of the first baseline */
void pcs_label_draw_lines(FILE *out, const char *text, const char *style, double room, double y);

/** The labels below a horizontal axis, which are drawn from left to right. */
struct pcs_label_row {
    double y;
    double left, right; /**< of the room that is still free */
};

/** Draw a small label, centred at @p x or moved in from the row's ends. A label that would touch
 *  the previous one is left out. */
void pcs_label_row_add(FILE *out, struct pcs_label_row *row, double x, const char *text);

#endif
