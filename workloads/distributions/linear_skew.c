/* Each rank is later than the one before it, by the same time at every step. */
#include "workloads/distribution.h"

static double draw(struct pcs_sampler *sampler, const struct pcs_delay_step *step)
{
    return step->rank * sampler->spec->parameters[0];
}

const struct pcs_distribution pcs_linear_skew = {
    .name = "linear-skew",
    .help = "rank i always takes i times `step`",
    .parameters = {{.name = "step",
                    .is_time = true,
                    .help = "difference between consecutive ranks"}},
    .draw = draw,
    .ties = PCS_TIED_TO_RANK,
};
