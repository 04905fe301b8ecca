/* A model times a factor. */
#include "workloads/distribution.h"
#include "workloads/distributions/quantiles.h"

static double draw(struct pcs_sampler *sampler, const struct pcs_delay_step *step)
{
    return sampler->spec->parameters[0] * pcs_sampler_draw(&sampler->of[0], step);
}

const struct pcs_distribution pcs_scale = {
    .name = "scale",
    .help = "another model, multiplied by a factor",
    .parameters = {{.name = "factor", .help = "the multiplier"},
                   {.name = "of", .kind = PCS_PARAMETER_MODEL, .help = "the model"}},
    .draw = draw,
    .quantile = pcs_scale_quantile,
};
