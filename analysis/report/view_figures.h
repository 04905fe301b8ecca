/*
 * The figures that the table of a report can show of a group, and how they read.
 */
#ifndef PCS_ANALYSIS_REPORT_VIEW_FIGURES_H
#define PCS_ANALYSIS_REPORT_VIEW_FIGURES_H

#include "analysis/html/page.h"
#include "analysis/report/report.h"

/** Of texts that hold only figures and our own words. */
#define PCS_VIEW_TEXT_SIZE 256

enum pcs_view_figure {
    PCS_VIEW_STEP,    /**< seconds that a step takes */
    PCS_VIEW_CALL,    /**< seconds that a call takes */
    PCS_VIEW_ON_TIME, /**< share of the gradients that count in their own step */
    PCS_VIEW_AGE,     /**< steps by which gradients are late, on average */
    PCS_VIEW_LOSS,    /**< of the training, at the end */
    PCS_VIEW_GOODPUT, /**< gradients per second that count */
    PCS_VIEW_TARGET,  /**< seconds to the target loss */
    PCS_VIEW_MISSED,  /**< runs that missed it */
    PCS_VIEW_FIGURES_N,
};

const char *pcs_view_heading(enum pcs_view_figure figure);

/** @return NAN when the group has no such figure, or is NULL */
struct pcs_estimate pcs_view_value(const struct pcs_report *report,
                                   const struct pcs_report_group *group,
                                   enum pcs_view_figure figure);

/** Write a value as people read it, such as "31.5 ms" or "97 %"; a dash for NAN. */
void pcs_view_text(double value, enum pcs_view_figure figure, char text[PCS_VIEW_TEXT_SIZE]);

/** Write "2.6 to 3.4 ms", or one value where both ends read the same. */
void pcs_view_range_text(double low, double high, enum pcs_view_figure figure,
                         char text[PCS_VIEW_TEXT_SIZE]);

/** Write the cell of a table. @param group  may be NULL, for an empty cell */
void pcs_view_cell(const struct pcs_report *report, const struct pcs_report_group *group,
                   enum pcs_view_figure figure, char text[PCS_VIEW_TEXT_SIZE]);

#endif
