/*
 * MSER-5, a rule for the length of the warm-up (White, Cobb, Spratt: A comparison of five
 * steady-state truncation heuristics for simulation, WSC 2000).
 */
#ifndef PCS_ANALYSIS_MEASURE_MSER_H
#define PCS_ANALYSIS_MEASURE_MSER_H

#include <stddef.h>

/**
 * Find how many leading values to drop so that the mean of the rest has the least standard error.
 *
 * @return false if there are fewer than 20 values, or if they have not settled in their first half
 */
bool pcs_mser5(const double *values, size_t n, size_t *cut);

#endif
