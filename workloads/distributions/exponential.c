/* Memoryless times. */
#include <gsl/gsl_randist.h>

#include "workloads/distribution.h"
#include "workloads/distributions/quantiles.h"

static double draw(struct pcs_sampler *sampler, const struct pcs_delay_step *step)
{
    return gsl_ran_exponential(step->rng, sampler->spec->parameters[0]);
}

const struct pcs_distribution pcs_exponential = {
    .name = "exponential",
    .help = "memoryless times",
    .parameters = {{.name = "mean", .is_time = true, .help = "mean time"}},
    .draw = draw,
    .quantile = pcs_exponential_quantile,
};
