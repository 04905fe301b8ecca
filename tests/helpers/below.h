/*
 * Random integers for the tests that draw their cases.
 */
#ifndef PCS_TESTS_HELPERS_BELOW_H
#define PCS_TESTS_HELPERS_BELOW_H

#include <gsl/gsl_rng.h>

/** @return a uniform draw from 0 to @p n - 1 */
static inline int below(gsl_rng *rng, int n)
{
    return (int)gsl_rng_uniform_int(rng, (unsigned long)n);
}

#endif
