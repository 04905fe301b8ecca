/* The logarithm of the time is normal. */
#include <gsl/gsl_randist.h>

#include "workloads/distribution.h"
#include "workloads/distributions/quantiles.h"

/* With this and the longest time no draw and no mean comes near overflow. */
#define SIGMA_MAX 10

static double draw(struct pcs_sampler *sampler, const struct pcs_delay_step *step)
{
    const double *p = sampler->spec->parameters;

    return p[0] * gsl_ran_lognormal(step->rng, 0, p[1]);
}

const struct pcs_distribution pcs_lognormal = {
    .name = "lognormal",
    .help = "the logarithm of the time is normal",
    .parameters = {{.name = "median", .is_time = true, .is_positive = true, .help = "median time"},
                   {.name = "sigma",
                    .max = SIGMA_MAX,
                    .help = "standard deviation of the natural logarithm, at most 10"}},
    .draw = draw,
    .quantile = pcs_lognormal_quantile,
};
