/*
 * Sorts large arrays of doubles, on which the heapsort of gsl_sort() misses the cache.
 */
#ifndef PCS_ANALYSIS_SORT_H
#define PCS_ANALYSIS_SORT_H

#include <stddef.h>

/** Sort in ascending order, in place and in O(n log n) time. A NaN leaves the order unspecified. */
void pcs_sort(double *values, size_t n);

#endif
