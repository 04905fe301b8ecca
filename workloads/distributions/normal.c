/* Normal, given that it is not negative. */
#include <gsl/gsl_randist.h>

#include "workloads/distribution.h"
#include "workloads/distributions/quantiles.h"

/* Exact, and at most two draws on average because the mean is not negative. */
double pcs_normal_draw(gsl_rng *rng, double mean, double sd)
{
    double seconds;

    do
        seconds = mean + gsl_ran_gaussian(rng, sd);
    while (seconds < 0);
    return seconds;
}

static double draw(struct pcs_sampler *sampler, const struct pcs_delay_step *step)
{
    return pcs_normal_draw(step->rng, sampler->spec->parameters[0], sampler->spec->parameters[1]);
}

const struct pcs_distribution pcs_normal = {
    .name = "normal",
    .help = "normal, truncated at 0",
    .parameters = {{.name = "mean",
                    .is_time = true,
                    .help = "mean before negative times are excluded"},
                   {.name = "sd",
                    .is_time = true,
                    .help = "standard deviation before that; at most half the mean"}},
    .draw = draw,
    .quantile = pcs_normal_quantile,
};
