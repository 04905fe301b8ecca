/*
 * The figures that the table of a report can show of a group, and how they read.
 */
#ifndef PCS_ANALYSIS_REPORT_VIEW_VIEW_FIGURES_H
#define PCS_ANALYSIS_REPORT_VIEW_VIEW_FIGURES_H

#include "analysis/html/page.h"
#include "analysis/report/speedup_basis.h"

/** Of texts that hold only figures and our own words. */
#define PCS_VIEW_TEXT_SIZE 256

/** In the order of the table's columns. */
enum pcs_view_figure {
    PCS_VIEW_STEP,     /**< the step time of the whole job, in seconds */
    PCS_VIEW_CALL,     /**< the call latency, in seconds */
    PCS_VIEW_ON_TIME,  /**< share of the gradients that count in their own step */
    PCS_VIEW_AGE,      /**< the mean staleness, in steps */
    PCS_VIEW_AGE_MAX,  /**< the greatest staleness */
    PCS_VIEW_GOODPUT,  /**< gradients per second that count */
    PCS_VIEW_LOSS,     /**< of the training, at the end */
    PCS_VIEW_TARGET,   /**< seconds to the target loss */
    PCS_VIEW_MISSED,   /**< runs that missed it */
    PCS_VIEW_SPEEDUP,  /**< 1 for the baseline; none if a caveat voids it */
    PCS_VIEW_INTERVAL, /**< the same, where it has an interval */
    PCS_VIEW_BYTES,    /**< sent by all ranks in the whole run */
    PCS_VIEW_WORDS,    /**< that a step of a sparse kind costs */
    PCS_VIEW_BOUND,    /**< the published bound on them */
    PCS_VIEW_FIGURES_N,
};

const char *pcs_view_heading(const struct pcs_speedup_basis *basis, enum pcs_view_figure figure);

/** @param basis  may be NULL unless the figure is a speedup
 *  @return NAN when the group has no such figure */
struct pcs_estimate pcs_view_value(const struct pcs_report *report,
                                   const struct pcs_speedup_basis *basis,
                                   const struct pcs_report_group *group,
                                   enum pcs_view_figure figure);

/** Write a value as people read it, such as "31.5 ms" or "97 %"; a dash for NAN. */
void pcs_view_text(double value, enum pcs_view_figure figure, char text[PCS_VIEW_TEXT_SIZE]);

/** Write "2.6 to 3.4 ms", or one value where both ends read the same. */
void pcs_view_range_text(double low, double high, enum pcs_view_figure figure,
                         char text[PCS_VIEW_TEXT_SIZE]);

/** Write the cell of a table. */
void pcs_view_cell(const struct pcs_report *report, const struct pcs_speedup_basis *basis,
                   const struct pcs_report_group *group, enum pcs_view_figure figure,
                   char text[PCS_VIEW_TEXT_SIZE]);

#endif
