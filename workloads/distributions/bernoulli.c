/* A time or nothing. */
#include "workloads/distribution.h"

static double draw(struct pcs_sampler *sampler, const struct pcs_delay_step *step)
{
    const double *p = sampler->spec->parameters;
    const double value = pcs_sampler_value(sampler, step, p[1]);

    return gsl_rng_uniform(step->rng) < p[0] ? value : 0;
}

const struct pcs_distribution pcs_bernoulli = {
    .name = "bernoulli",
    .help = "a time with some probability, otherwise nothing",
    .parameters =
        {{.name = "probability", .help = "probability of the time in each step", .max = 1},
         {.name = "value", .kind = PCS_PARAMETER_VALUE, .is_time = true, .help = "the time"}},
    .draw = draw,
    .has_inner_stream = true,
};
