/*
 * The axes of a chart as gnuplot commands: labels, units, scales, ranges and tics.
 */
#ifndef PCS_ANALYSIS_CHARTS_AXES_H
#define PCS_ANALYSIS_CHARTS_AXES_H

#include "analysis/charts/chart.h"
#include "analysis/charts/panels.h"

/** Set up the x axis, which all panels share, and define x_unit, by which the data are divided.
 *  The page is enlarged where the labels need it. */
void pcs_axes_write_x(const struct pcs_chart *chart, struct pcs_panel_page *page, FILE *out);

/** @return whether the values of the panels are so alike that they can share their y axis */
bool pcs_axes_share_y(const struct pcs_chart *chart);

/** Set up the y axis for @p n points, and define y_unit and y_floor, at which error bars are cut.
 */
void pcs_axes_write_y(const struct pcs_chart *chart, const struct pcs_chart_point *points, int n,
                      FILE *out);

#endif
