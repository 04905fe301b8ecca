/* Weibull. */
#include <gsl/gsl_randist.h>

#include "workloads/distribution.h"
#include "workloads/distributions/quantiles.h"

static double draw(struct pcs_sampler *sampler, const struct pcs_delay_step *step)
{
    const double *p = sampler->spec->parameters;

    return p[1] * gsl_ran_weibull(step->rng, 1, p[0]);
}

const struct pcs_distribution pcs_weibull = {
    .name = "weibull",
    .help = "Weibull; shape 1 is exponential, below 1 has a heavy tail",
    .parameters = {{.name = "shape",
                    .is_positive = true,
                    .help = "shape, 0.1 to 1e6",
                    .min = 0.1,
                    .max = 1e6},
                   {.name = "scale",
                    .is_time = true,
                    .help = "scale: 63 % of the times are below it"}},
    .draw = draw,
    .quantile = pcs_weibull_quantile,
};
