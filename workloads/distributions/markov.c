/* A slow rank stays slow for some steps. */
#include "workloads/distribution.h"

/* The first step is as likely slow as any other. */
static bool start(struct pcs_sampler *sampler, struct pcs_sampler_place *place)
{
    const double *p = sampler->spec->parameters;

    sampler->memory.count = gsl_rng_uniform(place->rng) * (p[0] + p[1]) < p[0];
    return true;
}

static double draw(struct pcs_sampler *sampler, const struct pcs_delay_step *step)
{
    const double *p = sampler->spec->parameters;
    const bool is_slow = sampler->memory.count;
    const double value = pcs_sampler_value(sampler, step, p[2]);

    sampler->memory.count = gsl_rng_uniform(step->rng) < (is_slow ? 1 - p[1] : p[0]);
    return is_slow ? value : 0;
}

const struct pcs_distribution pcs_markov = {
    .name = "markov",
    .help = "on/off: a slow rank stays slow for a geometric number of steps",
    .parameters = {{.name = "enter",
                    .max = 1,
                    .help = "probability that a normal rank becomes slow in the next step"},
                   {.name = "leave",
                    .is_positive = true,
                    .max = 1,
                    .help = "probability that a slow rank recovers in the next step"},
                   {.name = "value",
                    .kind = PCS_PARAMETER_VALUE,
                    .is_time = true,
                    .help = "the time of a slow rank in a step"}},
    .draw = draw,
    .has_inner_stream = true,
    .ties = PCS_TIED_TO_PAST,
    .start = start,
};
