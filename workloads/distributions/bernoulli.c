/* A fixed time or nothing. */
#include "workloads/distribution.h"

static double draw(struct pcs_sampler *sampler, const struct pcs_delay_step *step)
{
    const double *p = sampler->spec->parameters;

    return gsl_rng_uniform(step->rng) < p[0] ? p[1] : 0;
}

const struct pcs_distribution pcs_bernoulli = {
    .name = "bernoulli",
    .help = "a fixed time with some probability, otherwise nothing",
    .parameters = {{.name = "probability",
                    .help = "probability of the time in each step",
                    .max = 1},
                   {.name = "value", .is_time = true, .help = "the time"}},
    .draw = draw,
};
