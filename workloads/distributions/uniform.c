/* Any time between two bounds. */
#include <gsl/gsl_randist.h>

#include "workloads/distribution.h"
#include "workloads/distributions/quantiles.h"

static const char *check(const struct pcs_delay_spec *spec, int ranks)
{
    (void)ranks;
    return spec->parameters[0] > spec->parameters[1] ? "low is above high" : NULL;
}

static double draw(struct pcs_sampler *sampler, const struct pcs_delay_step *step)
{
    const double *p = sampler->spec->parameters;

    return p[0] + gsl_ran_flat(step->rng, 0, p[1] - p[0]);
}

const struct pcs_distribution pcs_uniform = {
    .name = "uniform",
    .help = "any time between two bounds, all equally likely",
    .parameters = {{.name = "low", .is_time = true, .help = "least time"},
                   {.name = "high", .is_time = true, .help = "greatest time, at least low"}},
    .draw = draw,
    .quantile = pcs_uniform_quantile,
    .check = check,
};
