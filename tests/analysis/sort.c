/*
 * pcs_sort() agrees with GSL's heapsort, also on the patterns that make a plain quicksort
 * quadratic.
 */
#include <criterion/criterion.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include <gsl/gsl_rng.h>
#include <gsl/gsl_sort_double.h>

#include "analysis/sort.h"

enum { PATTERNS = 8 };

static double draw(int pattern, size_t i, size_t n, gsl_rng *rng)
{
    const double x = (double)i, random = gsl_rng_uniform(rng) - 0.5;
    const double values[PATTERNS] = {random,
                                     x,
                                     -x,
                                     7,
                                     fmin(x, (double)n - x),
                                     (double)(i % 17),
                                     1 + random * 1e-15, /* a few neighbouring doubles */
                                     fabs(random) < 0.1 ? random : copysign(INFINITY, random)};

    return values[pattern];
}

Test(sort, agrees_with_the_heapsort)
{
    gsl_rng *rng = gsl_rng_alloc(gsl_rng_mt19937);

    for (size_t n = 0; n < 30000; n += n < 64 ? 1 : 2 * n) {
        double *found = calloc(2 * n + 1, sizeof *found);
        cr_assert(found);
        double *expected = found + n;
        for (int pattern = 0; pattern < PATTERNS; pattern++) {
            for (size_t i = 0; i < n; i++)
                found[i] = expected[i] = draw(pattern, i, n, rng);
            pcs_sort(found, n);
            gsl_sort(expected, 1, n);
            if (memcmp(found, expected, n * sizeof *found) != 0)
                cr_assert_fail("pattern %d, %zu values", pattern, n);
        }
        free(found);
    }
    gsl_rng_free(rng);
}

Test(sort, ends_and_keeps_the_values_among_nans)
{
    double values[1000], sum = 0;

    for (int i = 0; i < 1000; i++)
        values[i] = i % 10 ? (double)NAN : i;
    pcs_sort(values, 1000);
    for (int i = 0; i < 1000; i++)
        sum += isnan(values[i]) ? 0 : values[i];
    cr_assert_eq(sum, 49500);
}
