/* A power law between two bounds. */

#include "workloads/distribution.h"
#include "workloads/distributions/quantiles.h"

/* 1 ps to 1e9 s; the second moment is far from overflow. */
#define RATIO_MAX 1e21

static const char *check(const struct pcs_delay_spec *spec, int ranks)
{
    const double *p = spec->parameters;

    (void)ranks;
    if (p[1] > p[2])
        return "low is above high";
    return p[2] > RATIO_MAX * p[1] ? "low and high are more than a factor of 1e21 apart" : NULL;
}

static double draw(struct pcs_sampler *sampler, const struct pcs_delay_step *step)
{
    const double u = gsl_rng_uniform(step->rng);

    return pcs_pareto_quantile(sampler->spec, (struct pcs_level){u, 1 - u});
}

const struct pcs_distribution pcs_pareto = {
    .name = "pareto",
    .help = "Pareto between two bounds: a power law",
    .parameters = {{.name = "shape",
                    .is_positive = true,
                    .help = "exponent of the tail, 0.01 to 1e6",
                    .min = 0.01,
                    .max = 1e6},
                   {.name = "low", .is_time = true, .is_positive = true, .help = "least time"},
                   {.name = "high",
                    .is_time = true,
                    .is_positive = true,
                    .help = "greatest time, at least low"}},
    .draw = draw,
    .quantile = pcs_pareto_quantile,
    .check = check,
};
