/*
 * Pages of panels under one title and one legend, as gnuplot commands. Sizes are in SVG pixels.
 * A page is as wide as one column of a paper, or as two if panels stand side by side.
 */
#ifndef PCS_ANALYSIS_CHARTS_PANELS_H
#define PCS_ANALYSIS_CHARTS_PANELS_H

#include "analysis/labels/classes.h"
#include "analysis/report/report.h"

#define PCS_PANELS_PER_PAGE 12
/** style.gp prints this width as 8.5 cm, with text of 7 points. */
#define PCS_COLUMN_WIDTH 460
#define PCS_CHARACTER_WIDTH 8
#define PCS_LINE_HEIGHT 21
#define PCS_VOIDED_ENTRY "voided by a caveat"
#define PCS_VOIDED_STYLE "with points linecolor rgb black pointtype 2 pointsize 1.6"

/** On paper, up to three panels stand below each other. On a web page, they stand side by side.
 *  A figure is on paper, where its caption takes the place of the title. */
enum pcs_medium { PCS_ON_PAPER, PCS_ON_WEB_PAGE, PCS_AS_FIGURE };

struct pcs_panel_page {
    const struct pcs_classes *panels;
    const char *title; /**< may be "" */
    bool is_figure, names_panels;
    int n; /**< the panels of the first page */
    int columns, rows;
    int axis_width, axis_height;  /**< of one panel */
    int left, bottom, top, right; /**< margins of one panel */
    int footer;                   /**< the height of what the caller writes below the panels */
    struct pcs_legend {
        int entries;
        int length, lines; /**< the most characters in a line of a label, and the most lines */
    } legend;
};

/** Define a line style for each series. The first of a kind has that kind's colour and marker.
 *  @param is_drawn  for each series; NULL if all are */
void pcs_panels_put_styles(const struct pcs_report *report, const struct pcs_classes *series,
                           const bool *is_drawn, FILE *out);

/** @param n  how many of the panels are drawn. The page borrows the other arguments.
 *  @return the usual sizes, which the caller may enlarge for its axes */
struct pcs_panel_page pcs_panels_plan(const struct pcs_classes *panels, int n, const char *title,
                                      enum pcs_medium medium);

/** Put the @p n panels of a page into so many columns, and make room for their titles. */
void pcs_panels_arrange(struct pcs_panel_page *page, int n, int columns, int axis_width);

int pcs_panels_width(const struct pcs_panel_page *page);
/** @return the characters in a line of the notes below the panels */
int pcs_panels_notes_length(const struct pcs_panel_page *page);
int pcs_panels_height(const struct pcs_panel_page *page);

/** Make room for an entry of the legend, once the width of the page is final. */
void pcs_panels_plan_entry(struct pcs_panel_page *page, const char *label);

/** End a `keyentry` with its label and its place. @param number  of the entry, from 0 */
void pcs_panels_put_entry(const struct pcs_panel_page *page, int number, const char *label,
                          FILE *out);

/** Begin and end the page @p number, counted from 1, in all formats. */
void pcs_panels_begin_page(const struct pcs_panel_page *page, int number, FILE *out);
void pcs_panels_end_page(FILE *out);

/** Give a panel its title, unless it is the only one. */
void pcs_panels_put_title(const struct pcs_panel_page *page, int panel, FILE *out);

/** For a plot that draws all its panels: write the title, and turn the page where it is full. */
void pcs_panels_begin_panel(const struct pcs_panel_page *page, int panel, FILE *out);
void pcs_panels_end_panel(const struct pcs_panel_page *page, int panel, FILE *out);

#endif
