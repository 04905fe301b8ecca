/* Gamma. */
#include <gsl/gsl_randist.h>

#include "workloads/distribution.h"
#include "workloads/distributions/quantiles.h"

static double draw(struct pcs_sampler *sampler, const struct pcs_delay_step *step)
{
    const double *p = sampler->spec->parameters;

    return p[1] * gsl_ran_gamma(step->rng, p[0], 1);
}

const struct pcs_distribution pcs_gamma = {
    .name = "gamma",
    .help = "gamma; shape n is the sum of n exponential times",
    .parameters = {{.name = "shape",
                    .is_positive = true,
                    .help = "shape, 0.01 to 1e4",
                    .min = 0.01,
                    .max = 1e4},
                   {.name = "scale",
                    .is_time = true,
                    .help = "scale: the mean is shape times scale"}},
    .draw = draw,
    .quantile = pcs_gamma_quantile,
};
