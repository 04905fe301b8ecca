/*
 * The axes of a chart as gnuplot commands: labels, units, scales, ranges and tics.
 */
#ifndef PCS_ANALYSIS_CHARTS_AXES_H
#define PCS_ANALYSIS_CHARTS_AXES_H

#include "analysis/charts/chart.h"
#include "analysis/charts/panels.h"

struct pcs_axis_unit {
    double size;
    const char *name; /**< "" for a plain number */
};

struct pcs_axis_unit pcs_axes_time_unit(double largest_s);

/** Set up the x axis, which all panels share, and define x_unit, by which the data are divided.
 *  A logarithmic axis sets x_zero, the place of 0. The page is enlarged where the labels need it.
 */
void pcs_axes_write_x(const struct pcs_chart *chart, struct pcs_panel_page *page, FILE *out);

/** Likewise for the y axis and y_unit. Error bars are cut at y_floor. */
void pcs_axes_write_y(const struct pcs_chart *chart, FILE *out);

#endif
