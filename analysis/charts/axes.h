/*
 * The axes of a chart as gnuplot commands: labels, units, scales, ranges and tics.
 */
#ifndef PCS_ANALYSIS_CHARTS_AXES_H
#define PCS_ANALYSIS_CHARTS_AXES_H

#include "analysis/charts/chart.h"

/**
 * Set up the x axis, which all panels share, and define x_unit, by which the data are divided.
 *
 * @param width  of the axis, in characters
 * @return the length of the longest label if the labels had to be slanted, otherwise 0
 */
int pcs_axes_write_x(const struct pcs_chart *chart, int width, FILE *out);

/** Set up the y axis for the @p n points of one panel, and define y_unit and y_floor, at which
 * error bars are cut. Panels share their y axis unless their values differ widely. */
void pcs_axes_write_y(const struct pcs_chart *chart, const struct pcs_chart_point *points, int n,
                      FILE *out);

#endif
