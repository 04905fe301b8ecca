#include "analysis/labels/model_sizes.h"

#include "analysis/figure_text.h"
#include "analysis/labels/shorten.h"

struct items {
    const struct pcs_dimension *sizes, *models;
    int n;
};

/** @return whether an item with that model has that size, or another one if not @p is_same */
static bool has_size(const struct items *items, int model, int size, bool is_same)
{
    for (int i = 0; i < items->n; i++) {
        if (items->models->level_of[i] == model && (items->sizes->level_of[i] == size) == is_same)
            return true;
    }
    return false;
}

/* Several models can have one size, and one model can have a size for each type of its elements. */
static void name_size(const struct items *items, int size, struct pcs_key_level *level)
{
    struct pcs_string name = {};
    bool is_of_models = true, needs_size = false;
    char bytes[PCS_FIGURE_TEXT_SIZE];

    for (int m = 0; m < items->models->levels_n; m++) {
        const struct pcs_key_level *model = &items->models->levels[m];
        if (!has_size(items, m, size, true))
            continue;
        is_of_models &= *model->value != '\0';
        needs_size |= has_size(items, m, size, false);
        pcs_string_add(&name, "%s%s", pcs_string_separator(&name, " or "),
                       pcs_string_text(&model->label));
    }
    pcs_figure_text(level->number, "bytes", bytes);
    if (needs_size)
        pcs_string_add(&name, " (%s)", bytes);
    if (is_of_models)
        pcs_string_set(&level->label, "%s", pcs_string_text(&name));
    pcs_string_fini(&name);
}

void pcs_labels_name_sizes(struct pcs_dimension *sizes, const struct pcs_dimension *models,
                           int items_n)
{
    for (int size = 0; size < sizes->levels_n; size++) {
        if (*sizes->levels[size].value)
            name_size(&(struct items){sizes, models, items_n}, size, &sizes->levels[size]);
    }
    pcs_labels_number_repeats(&sizes->levels->label, sizeof *sizes->levels, sizes->levels_n);
}
