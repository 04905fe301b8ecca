/*
 * Pages of panels under one legend, as gnuplot commands. Sizes are in SVG pixels.
 */
#ifndef PCS_ANALYSIS_CHARTS_PANELS_H
#define PCS_ANALYSIS_CHARTS_PANELS_H

#include "analysis/labels/classes.h"
#include "analysis/report/report.h"

#define PCS_PANELS_PER_PAGE 12
#define PCS_CHARACTER_WIDTH 8

struct pcs_panel_page {
    int columns, rows;
    int axis_width, axis_height;  /**< of one panel */
    int left, bottom, top, right; /**< margins of one panel */
    int legend_height;
    int width, height;
};

/** Define a line style for each series. A kind keeps its usual style where that is unambiguous. */
void pcs_panels_put_styles(const struct pcs_report *report, const struct pcs_classes *series,
                           FILE *out);

/** @return the usual sizes, which the caller may enlarge for its axes */
struct pcs_panel_page pcs_panels_plan(const struct pcs_classes *panels);

/** Complete the sizes, and place a legend that shows @p entries of the series. */
void pcs_panels_put_legend_place(struct pcs_panel_page *page, const struct pcs_classes *series,
                                 int entries, FILE *out);

/** Begin and end the page @p number, counted from 1, in all formats. */
void pcs_panels_begin_page(const struct pcs_panel_page *page, int number, FILE *out);
void pcs_panels_end_page(FILE *out);

/** Give a panel its title, unless it is the only one. */
void pcs_panels_put_title(const struct pcs_classes *panels, int panel, FILE *out);

#endif
