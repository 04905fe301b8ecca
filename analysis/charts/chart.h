/*
 * One metric against the swept key: its points as CSV, and the gnuplot commands that draw them.
 */
#ifndef PCS_ANALYSIS_CHARTS_CHART_H
#define PCS_ANALYSIS_CHARTS_CHART_H

#include "analysis/charts/layout.h"
#include "analysis/charts/panels.h"

struct pcs_chart_type {
    const char *name; /**< of the script, the images and the CSV file, without the extension */
    const char *metric;
    const char *label; /**< of the y axis, without the unit */
    bool is_speedup;
    const char *title; /**< that of a speedup is continued with the baseline */
};

/** All types; the last has no name. */
extern const struct pcs_chart_type pcs_chart_types[];

/** @return the type that draws any metric. It borrows @p metric, and @p label, which it may set. */
struct pcs_chart_type pcs_chart_type_of(const char *metric, struct pcs_string *label);

struct pcs_chart_point {
    int group, panel, series;
    int line; /**< numbers the pairs of panel and series, from 1 */
    double x; /**< NAN if the value holds along the whole axis */
    const struct pcs_metric *metric;
    bool is_voided; /**< a caveat forbids to claim this speedup or time to the target */
};

struct pcs_chart {
    const struct pcs_chart_type *type;
    const struct pcs_chart_layout *layout;
    struct pcs_chart_point *points; /**< ordered by panel, series and x */
    int points_n;                   /**< 0 if no group has the metric */
    bool *has_series;               /**< for each series of the layout */
    double *x_values;               /**< the numbers of the x axis, ascending */
    int x_values_n;
    int panels_n;    /**< that have points */
    int missing_n;   /**< groups without a point, other than the baselines of a speedup */
    bool has_values; /**< some are not 0 */
    bool has_voided;
    bool shows_steps; /**< its values are totals of runs whose steps differ */
    double bar_width; /**< 0 if the x axis is numeric */
};

void pcs_chart_init(struct pcs_chart *chart, const struct pcs_chart_type *type,
                    const struct pcs_chart_layout *layout);
void pcs_chart_fini(struct pcs_chart *chart);

/** @return the number of points in the panel that starts with point @p first */
int pcs_chart_panel_size(const struct pcs_chart *chart, int first);

/** End a row of a plot's data with a group's varied keys, their numbers and its caveats.
 *  @param group  NULL writes the names of these columns, for the header */
void pcs_chart_end_row(const struct pcs_report *report, const struct pcs_report_group *group,
                       FILE *out);

void pcs_chart_write_data(const struct pcs_chart *chart, FILE *out);

/** Write the commands for a chart that has points. They need the definitions of
 *  analysis/plots/style.gp and the variables `csv` and `out`. */
void pcs_chart_write_script(const struct pcs_chart *chart, enum pcs_medium medium, FILE *out);

#endif
