/*
 * The search by which networks are fitted: it varies one unknown until a simulated time equals a
 * measured one.
 */
#ifndef PCS_TOOLS_FIT_ROOT_H
#define PCS_TOOLS_FIT_ROOT_H

#include <gsl/gsl_math.h>

/**
 * Find where a rising function is within @p tolerance of 0.
 *
 * @return that place, or the end of the range that is nearer to it. The function's last call was
 *         for this value.
 */
double pcs_root_find(gsl_function function, double least, double most, double tolerance);

#endif
