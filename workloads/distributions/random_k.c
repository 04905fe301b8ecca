/*
 * k ranks of P, drawn anew each step and alike on every rank.
 */
#include "workloads/distribution.h"
#include "workloads/distributions/subsets.h"

static const char *check(const struct pcs_delay_spec *spec, int ranks)
{
    return ranks > 0 && spec->parameters[0] > ranks ? "there are fewer than k ranks" : NULL;
}

static void *create_cache(void)
{
    return pcs_subsets_cache_create();
}

static void destroy_cache(void *cache)
{
    pcs_subsets_cache_destroy(cache);
}

static bool start(struct pcs_sampler *sampler, struct pcs_sampler_place *place)
{
    const bool is_compute = place->purpose == PCS_PURPOSE_COMPUTE;
    const struct pcs_subsets_key key = {
        .seed = place->seed,
        .purpose = pcs_purpose_part(
            is_compute ? PCS_PURPOSE_COMPUTE_COMMON : PCS_PURPOSE_DELAY_COMMON, place->part),
        .stream = place->common_n++,
        .ranks = place->ranks,
        .k = (int)sampler->spec->parameters[0],
    };

    sampler->memory.object = pcs_subsets_open(sampler->spec->cache, &key);
    return sampler->memory.object;
}

static void end(struct pcs_sampler *sampler)
{
    if (sampler->memory.object)
        pcs_subsets_close(sampler->memory.object);
}

static double draw(struct pcs_sampler *sampler, const struct pcs_delay_step *step)
{
    const bool is_chosen = pcs_subsets_contains(sampler->memory.object, step->number, step->rank);
    const double value = pcs_sampler_value(sampler, step, sampler->spec->parameters[1]);

    return is_chosen ? value : 0;
}

const struct pcs_distribution pcs_random_k = {
    .name = "random-k",
    .help = "a time for k ranks, drawn anew each step; nothing for others",
    .parameters =
        {{.name = "k",
          .kind = PCS_PARAMETER_COUNT,

          .help = "how many ranks; at most all"},
         {.name = "value", .kind = PCS_PARAMETER_VALUE, .is_time = true, .help = "the time"}},
    .draw = draw,
    .has_inner_stream = true,
    .ties = PCS_TIED_TO_RANK,
    .check = check,
    .start = start,
    .end = end,
    .create_cache = create_cache,
    .destroy_cache = destroy_cache,
};
