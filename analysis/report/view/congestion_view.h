/*
 * The part of a report that says why rounds were slow, in words and cells for the terminal and the
 * page.
 */
#ifndef PCS_ANALYSIS_REPORT_VIEW_CONGESTION_VIEW_H
#define PCS_ANALYSIS_REPORT_VIEW_CONGESTION_VIEW_H

#include "analysis/figure_text.h"
#include "analysis/report/view/report_view.h"

#define PCS_CONGESTION_ROWS_MAX 12
#define PCS_CONGESTION_LINK_COLUMNS 7

/** It borrows names from the report and its view, and must not be moved. */
struct pcs_congestion_view {
    char heading[PCS_VIEW_TEXT_SIZE], summary[2 * PCS_VIEW_TEXT_SIZE],
        links_heading[4 * PCS_VIEW_TEXT_SIZE];
    char note[2 * PCS_VIEW_TEXT_SIZE]; /**< on degraded links, or on what is not shown; or "" */
    char slowest_name[PCS_VIEW_TEXT_SIZE];
    const char *rows_heading;
    /** The mean and the slowest round of a single setting, or the mean round of each setting. */
    struct pcs_congestion_row {
        const char *name;
        struct pcs_breakdown_row round;
    } rows[PCS_CONGESTION_ROWS_MAX];
    int rows_n;
    int parts_n; /**< that are shown; the last, noise, only if a row has some */
    /** The costliest links of a single setting, or the costliest link of each setting. */
    struct pcs_congestion_link {
        const char *cells[PCS_CONGESTION_LINK_COLUMNS];
        char figures[PCS_CONGESTION_LINK_COLUMNS - 2]
                    [PCS_FIGURE_TEXT_SIZE]; /**< the texts of the last cells */
    } links[PCS_CONGESTION_ROWS_MAX];
    int links_n;
    const char *link_headings[PCS_CONGESTION_LINK_COLUMNS];
};

/** @return whether any run of the report recorded its messages; only then is @p view filled */
bool pcs_congestion_view_make(const struct pcs_report *report,
                              const struct pcs_report_view *of_report,
                              struct pcs_congestion_view *view);

/** Write it as a part of a page. */
void pcs_congestion_view_page(const struct pcs_congestion_view *view, FILE *out);

#endif
