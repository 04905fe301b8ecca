/*
 * Where each group of a report goes in a plot: its place on the x axis, its series and its panel.
 * Every group is a point of its own, so a plot never averages different settings.
 */
#ifndef PCS_ANALYSIS_CHARTS_LAYOUT_H
#define PCS_ANALYSIS_CHARTS_LAYOUT_H

#include "analysis/report/settings.h"

struct pcs_chart_layout {
    const struct pcs_report *report;
    struct pcs_settings settings;
    struct pcs_dimension x; /**< a copy of one of its keys */
    struct pcs_classes series, panels;
};

/**
 * Lay out the groups of a finished report. The layout must be released whatever the result.
 *
 * @param x_key  the key for the x axis; NULL chooses the numeric key with the most values
 * @return 0, or -1 with the error filled
 */
int pcs_chart_layout_init(struct pcs_chart_layout *layout, const struct pcs_report *report,
                          const char *x_key, struct pcs_error *error);
void pcs_chart_layout_fini(struct pcs_chart_layout *layout);

/** @return whether a key is a parameter that only some kinds have */
bool pcs_chart_is_of_kind(const struct pcs_dimension *key);

/** Divide classes of groups by a key, and add its values to their labels.
 *  @return 0, or -1 when out of memory */
int pcs_chart_split(struct pcs_classes *classes, const struct pcs_settings *settings,
                    const struct pcs_dimension *by);

#endif
