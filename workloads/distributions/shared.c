/*
 * One draw for a block of ranks and steps.
 *
 * Every rank of a block runs its own sampler of the inner model on the block's stream, so the ranks
 * agree without sharing memory, even in separate processes.
 */
#include "workloads/distribution.h"

enum { RANKS, STEPS };

static const char *check(const struct pcs_delay_spec *spec, int)
{
    return pcs_delay_ties(&spec->of[0]) & (PCS_TIED_TO_RANK | PCS_TIED_TO_STEP)
               ? "the model inside shared depends on real ranks or steps, as where, trace, noise, "
                 "random-k, slow-rank, linear-skew, shifted, a replayed column and ranks: node do"
               : NULL;
}

int pcs_shared_blocks(const struct pcs_delay_spec *spec, int ranks)
{
    const double size = spec->parameters[RANKS];

    return size == PCS_BLOCK_NODE ? 0 : size == PCS_BLOCK_ALL ? 1 : (ranks - 1) / (int)size + 1;
}

static void move_inner(const struct pcs_delay_spec *spec, struct pcs_sampler_place *inner)
{
    const double size = spec->parameters[RANKS];

    if (size == PCS_BLOCK_NODE)
        inner->rank = inner->node;
    else
        inner->rank = size == PCS_BLOCK_ALL ? 0 : inner->rank / (int)size;
}

/* The blocks of skipped steps are drawn too, so that all ranks of a block stay together. */
static double draw(struct pcs_sampler *sampler, const struct pcs_delay_step *step)
{
    const double size = sampler->spec->parameters[STEPS];
    const uint32_t block = size == PCS_BLOCK_ALL ? 0 : step->step / (uint32_t)size;

    for (; sampler->steps_drawn <= block; sampler->steps_drawn++) {
        const struct pcs_delay_step as_seen = {.number = sampler->steps_drawn,
                                               .step = sampler->steps_drawn};
        sampler->memory.number = pcs_sampler_draw_inner(sampler, &as_seen);
    }
    return sampler->memory.number;
}

const struct pcs_distribution pcs_shared = {
    .name = "shared",
    .help = "one draw of another model for each block of consecutive ranks and steps",
    .parameters = {[RANKS] = {.name = "ranks",
                              .kind = PCS_PARAMETER_BLOCK,
                              .is_optional = true,
                              .standard = 1,
                              .help = "of a block: a number, all or node; default: 1"},
                   [STEPS] = {.name = "steps",
                              .kind = PCS_PARAMETER_BLOCK,
                              .is_optional = true,
                              .standard = 1,
                              .help = "of a block: a number or all; default: 1"},
                   {.name = "of", .kind = PCS_PARAMETER_MODEL, .help = "the model"}},
    .draw = draw,
    .check = check,
    .has_inner_stream = true,
    .move_inner = move_inner,
    .ties = PCS_TIED_TO_PAST,
};
