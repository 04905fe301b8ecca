/* Fixed times that are handed round. */
#include "workloads/distribution.h"

static int ranks_of(const struct pcs_delay_spec *spec)
{
    return spec->amounts_n;
}

static const char *check(const struct pcs_delay_spec *spec, int ranks)
{
    return ranks > 0 && spec->amounts_n != ranks ? "there are not as many amounts as ranks" : NULL;
}

/* What rank i has is handed to rank i + 1. */
static double draw(struct pcs_sampler *sampler, const struct pcs_delay_step *step)
{
    const int n = sampler->spec->amounts_n;

    return sampler->spec->amounts[(step->rank + n - (int)(step->number % (uint32_t)n)) % n];
}

const struct pcs_distribution pcs_shifted = {
    .name = "shifted",
    .help = "one fixed time per rank; the times move on by one rank after each step",
    .parameters = {{.name = "amounts",
                    .is_time = true,
                    .kind = PCS_PARAMETER_TIMES,
                    .help = "the times of ranks 0, 1, ... in step 0; as many as ranks"}},
    .draw = draw,
    .ties = PCS_TIED_TO_RANK | PCS_TIED_TO_STEP,
    .check = check,
    .ranks = ranks_of,
};
