/*
 * The plain name of a varied key, for the axis of a plot.
 */
#ifndef PCS_ANALYSIS_CHARTS_AXIS_NAMES_H
#define PCS_ANALYSIS_CHARTS_AXIS_NAMES_H

#include "sim/base/text/growing_string.h"

/** Append the name, such as "shape of the delay" for workload.delay.shape. It includes a unit only
 *  if the key's values are plain numbers. */
void pcs_axis_name(const char *key, struct pcs_string *name);

#endif
