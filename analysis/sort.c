/*
 * An introsort: a quicksort that leaves a part to the heapsort after too many partitions.
 */
#include "analysis/sort.h"

#include <math.h>

#include <gsl/gsl_sort_double.h>

#define INSERTION_MAX 12 /* values */

static void sort_by_insertion(double *values, size_t n)
{
    for (size_t i = 1; i < n; i++) {
        const double value = values[i];
        size_t at = i;
        for (; at > 0 && value < values[at - 1]; at--)
            values[at] = values[at - 1];
        values[at] = value;
    }
}

static double median_of(double a, double b, double c)
{
    const double low = a < b ? a : b, high = a < b ? b : a;
    const double capped = c < high ? c : high;

    return low < capped ? capped : low;
}

/** Move the values below @p limit to the front, without a branch. @return their number */
static size_t partition(double *values, size_t n, double limit)
{
    size_t below = 0;

    for (size_t i = 0; i < n; i++) {
        const double value = values[i];
        values[i] = values[below];
        values[below] = value;
        below += value < limit;
    }
    return below;
}

static void sort_part(double *values, size_t n, int partitions_left)
{
    while (n > INSERTION_MAX && partitions_left-- > 0) {
        const double pivot = median_of(values[n / 5], values[n / 2], values[n - n / 7]);
        size_t done = partition(values, n, pivot);
        if (done > 0)
            sort_part(values, done, partitions_left);
        else /* The pivot is the minimum, so one pass puts all its copies in their place. */
            done = partition(values, n, nextafter(pivot, INFINITY));
        values += done;
        n -= done;
    }
    if (n > INSERTION_MAX)
        gsl_sort(values, 1, n);
    else
        sort_by_insertion(values, n);
}

void pcs_sort(double *values, size_t n)
{
    sort_part(values, n, 2 * ilogb((double)n + 1));
}
