#include "sim/tools/compare/culprits/noise_parts.h"

#include "sim/base/text/allocate.h"

/** @return whether a model has noise, and applies to a rank that is not slow */
static bool has_lasting_noise(const struct pcs_delay_spec *model, struct pcs_noise_targets targets)
{
    const size_t gpus = (size_t)targets.gpus, n = gpus * targets.slow->ranks;

    for (uint32_t i = 0; i < n; i++)
        if (!pcs_slow_ranks_culprit_of(targets.slow, i / gpus) &&
            pcs_selection_has(&model->selections[PCS_SELECTED_RANKS], i, (uint32_t)n) &&
            (model->distribution != &pcs_slow_rank || i == model->parameters[0]))
            return pcs_delay_find(model, &pcs_noise);
    return false;
}

static size_t count_models(const struct pcs_delay_spec *model)
{
    size_t n = 1;

    for (int i = 0; i < model->of_n; i++)
        n += count_models(&model->of[i]);
    return n;
}

/**
 * Copy either the noise of a model or the rest. The unwanted parts are scaled by 0 instead of
 * removed, so that the wanted ones keep their random numbers.
 *
 * @param room  the next free place for the copies of inner models; it advances past them
 */
static struct pcs_delay_spec select_parts(struct pcs_delay_spec *model,
                                          struct pcs_noise_targets targets, bool keeps_noise,
                                          struct pcs_delay_spec **room)
{
    const bool has_noise = has_lasting_noise(model, targets);
    struct pcs_delay_spec copy = *model;

    if (!has_noise || model->of_n == 0)
        return (struct pcs_delay_spec){.distribution = &pcs_scale,
                                       .parameters = {has_noise == keeps_noise},
                                       .of = model,
                                       .of_n = 1};
    copy.of = *room;
    *room += model->of_n;
    for (int i = 0; i < model->of_n; i++)
        copy.of[i] = select_parts(&model->of[i], targets, keeps_noise, room);
    return copy;
}

void *pcs_noise_parts_split(struct pcs_delay_spec *model, struct pcs_noise_targets targets,
                            struct pcs_delay_spec *noise, struct pcs_delay_spec *rest)
{
    /* There are the two terms, and two copies of every model except the outermost one. */
    struct pcs_delay_spec *terms = PCS_NEW(struct pcs_delay_spec, 2 * count_models(model));
    struct pcs_delay_spec *room = terms + 2;

    *noise = (struct pcs_delay_spec){.distribution = &pcs_sum, .of = terms, .of_n = 2};
    terms[1] = select_parts(model, targets, true, &room);
    *rest = select_parts(model, targets, false, &room);
    return terms;
}
