/* A fast or a slow mode. */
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

    return pcs_normal_draw(step->rng, gsl_rng_uniform(step->rng) < p[2] ? p[1] : p[0], p[3]);
}

const struct pcs_distribution pcs_bimodal = {
    .name = "bimodal",
    .help = "a fast or a slow mode, each normal and truncated at 0",
    .parameters = {{.name = "low", .is_time = true, .help = "mean of the fast mode"},
                   {.name = "high", .is_time = true, .help = "mean of the slow mode, at least low"},
                   {.name = "probability", .help = "probability of the slow mode", .max = 1},
                   {.name = "sd",
                    .is_time = true,
                    .is_optional = true,
                    .help = "standard deviation in each mode, at most half of low; default: 0s"}},
    .draw = draw,
    .quantile = pcs_bimodal_quantile,
    .check = check,
};
