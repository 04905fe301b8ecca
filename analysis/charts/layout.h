/*
 * Where each group of a report goes in a plot: its place on the x axis, its series and its panel.
 * Every group is a point of its own, so a plot never averages different settings.
 */
#ifndef PCS_ANALYSIS_CHARTS_LAYOUT_H
#define PCS_ANALYSIS_CHARTS_LAYOUT_H

#include "analysis/charts/key_labels.h"

struct pcs_chart_layout {
    const struct pcs_report *report;
    struct pcs_settings settings;
    struct pcs_settings joined; /**< the same keys after pcs_keys_join() */
    struct pcs_dimension x;     /**< a copy of a joined key */
    struct pcs_classes series, panels;
    bool *gives_lines; /**< for each key: the option `lines` names it */
};

/**
 * Lay out the groups of a finished report. The layout must be released whatever the result.
 *
 * The report's options `axis` and `lines` choose keys. By default, the x axis is the numeric key
 * with the most values.
 *
 * @return 0, or -1 with the error filled
 */
int pcs_chart_layout_init(struct pcs_chart_layout *layout, const struct pcs_report *report,
                          struct pcs_error *error);
void pcs_chart_layout_fini(struct pcs_chart_layout *layout);

#endif
