/* The logarithm of the time is normal. */
#include <math.h>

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

void pcs_lognormal_of_moments(const double moments[2], double parameters[2])
{
    const double variation = moments[1] / moments[0], ratio = 1 + variation * variation;

    parameters[0] = moments[0] / sqrt(ratio);
    parameters[1] = sqrt(log(ratio));
}

static double draw_by_moments(struct pcs_sampler *sampler, const struct pcs_delay_step *step)
{
    double p[2];

    pcs_lognormal_of_moments(sampler->spec->parameters, p);
    return p[0] * gsl_ran_lognormal(step->rng, 0, p[1]);
}

static double quantile_by_moments(const struct pcs_delay_spec *spec, struct pcs_level level)
{
    struct pcs_delay_spec by_median = {.distribution = &pcs_lognormal};

    pcs_lognormal_of_moments(spec->parameters, by_median.parameters);
    return pcs_lognormal_quantile(&by_median, level);
}

static const char *check_moments(const struct pcs_delay_spec *spec, int ranks)
{
    double p[2];

    (void)ranks;
    pcs_lognormal_of_moments(spec->parameters, p);
    return p[1] <= SIGMA_MAX ? NULL : "sd is so far above the mean that sigma exceeds 10";
}

const struct pcs_distribution pcs_lognormal_by_moments = {
    .name = "lognormal",
    .help = "the logarithm of the time is normal; given by the moments of the time",
    .parameters = {{.name = "mean", .is_time = true, .is_positive = true, .help = "mean time"},
                   {.name = "sd", .is_time = true, .help = "standard deviation of the time"}},
    .draw = draw_by_moments,
    .quantile = quantile_by_moments,
    .check = check_moments,
};
