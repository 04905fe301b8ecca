#include "analysis/results/run_model.h"

#include <ctype.h>
#include <string.h>

#include "analysis/results/scenario_values.h"
#include "platforms/platform.h"

/** @return whether @p text spells the name of a model, as "Fat_Tree" does */
static bool names_model(const char *text)
{
    for (const struct pcs_name *model = pcs_platform_models; model->name; model++) {
        size_t i = 0;
        while (text[i] &&
               (strchr("_ ", text[i]) ? '-' : tolower((unsigned char)text[i])) == model->name[i])
            i++;
        if (!text[i] && !model->name[i])
            return true;
    }
    return false;
}

/* The column `network` names a model instead of a preset only if it has replaced the preset's. */
int pcs_run_mark_other_model(struct pcs_run *run)
{
    const char *preset = run->table ? pcs_run_word(run, "platform.preset") : NULL;
    const char *section = run->table ? pcs_run_word(run, "platform") : NULL;
    const char *network = run->summary.network;

    if (!preset && section && *section != '{')
        preset = section;
    run->has_other_model = preset && network && !names_model(preset) && names_model(network);
    return run->has_other_model ? pcs_yaml_keys_set(&run->scenario, "platform.model", network) : 0;
}
