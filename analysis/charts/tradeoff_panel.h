/*
 * The panel of one job in the trade-off: its axes, and which points are labelled where.
 */
#ifndef PCS_ANALYSIS_CHARTS_TRADEOFF_PANEL_H
#define PCS_ANALYSIS_CHARTS_TRADEOFF_PANEL_H

#include "analysis/charts/panels.h"
#include "analysis/charts/point_labels.h"
#include "analysis/charts/tradeoff.h"

/** All panels share them. */
struct pcs_tradeoff_axes {
    struct pcs_tradeoff_axis {
        double low, high;   /**< after the compression */
        bool is_compressed; /**< by the square root for staleness, by the logarithm for speedups */
    } x, y;
};

struct pcs_tradeoff_axes pcs_tradeoff_choose_axes(const struct pcs_tradeoff *tradeoff);

/** What stands beside the points. */
enum pcs_label_form { PCS_LABEL_NAMES, PCS_LABEL_VALUES, PCS_LABEL_NUMBERS };

struct pcs_tradeoff_panel {
    const struct pcs_tradeoff_point *points;
    int n;
    struct pcs_tradeoff_axes axes;
    struct pcs_point_labels labels;
    enum pcs_label_form form;
};

/** Lay out the job that starts with point @p first. The panel uses the spots of its points. */
void pcs_tradeoff_panel_init(struct pcs_tradeoff_panel *panel, const struct pcs_tradeoff *tradeoff,
                             int first, const struct pcs_tradeoff_axes *axes,
                             const struct pcs_panel_page *page, struct pcs_spot *spots);

/** Label the baseline, then the front, and then the rest if it is small.
 *  @return whether all these labels found room */
bool pcs_tradeoff_panel_label(struct pcs_tradeoff_panel *panel, const struct pcs_tradeoff *tradeoff,
                              enum pcs_label_form form);

/** Write the commands for the axes and the labels. They define place(staleness). */
void pcs_tradeoff_panel_write(const struct pcs_tradeoff_panel *panel,
                              const struct pcs_tradeoff *tradeoff, FILE *out);

#endif
