/* One rank that is always slow. */
#include "workloads/distribution.h"

static const char *check(const struct pcs_delay_spec *spec, int ranks)
{
    return ranks > 0 && spec->parameters[0] >= ranks ? "there is no such rank" : NULL;
}

static double draw(struct pcs_sampler *sampler, const struct pcs_delay_step *step)
{
    const double *p = sampler->spec->parameters;

    return step->rank == (int)p[0] ? pcs_sampler_value(sampler, step, p[1]) : 0;
}

const struct pcs_distribution pcs_slow_rank = {
    .name = "slow-rank",
    .help = "a time for one rank at every step; nothing for others",
    .parameters =
        {{.name = "rank", .kind = PCS_PARAMETER_COUNT, .help = "which rank, from 0"},
         {.name = "value", .kind = PCS_PARAMETER_VALUE, .is_time = true, .help = "the time"}},
    .draw = draw,
    .has_inner_stream = true,
    .ties = PCS_TIED_TO_RANK,
    .check = check,
};
