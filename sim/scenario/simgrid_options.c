#include "sim/scenario/simgrid_options.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "sim/scenario/keys/key.h"

void pcs_simgrid_options_adopt(struct pcs_scenario *scenario, const char *text)
{
    free(scenario->simgrid_options.text);
    scenario->simgrid_options.text = *text ? pcs_text_copy(text) : NULL;
    scenario->matches_launcher = true;
}

/* A stored run of an earlier release can state the full update, which needs no option today. */
void pcs_simgrid_options_expect(struct pcs_scenario *scenario, const char *text,
                                const struct pcs_words *config)
{
    const char *stated = scenario->simgrid_options.text;
    const char *update = pcs_simgrid_options_find(config, PCS_SIMGRID_UPDATE);
    [[gnu::cleanup(pcs_words_fini)]] struct pcs_words given = {};

    if (update && strcmp(update, "Full") == 0)
        pcs_simgrid_options_add(&given, PCS_SIMGRID_FULL_UPDATE);
    pcs_simgrid_options_add(&given, text);
    [[gnu::cleanup(pcs_free)]] char *with_update = pcs_simgrid_options_join(&given);
    scenario->matches_launcher = false;
    if (!stated || strcmp(stated, text) == 0 || strcmp(stated, with_update) == 0)
        pcs_simgrid_options_adopt(scenario, text);
}

bool pcs_simgrid_options_need_passing(const struct pcs_scenario *scenario)
{
    return scenario->simgrid_options.text && !scenario->matches_launcher;
}

static const char *store(const struct pcs_words *options, struct pcs_place place,
                         struct pcs_simgrid_options *field)
{
    struct pcs_error origin;

    pcs_error_at(&origin, place, PCS_SIMGRID_OPTIONS_KEY);
    field->origin = pcs_text_copy(origin.text);
    field->text = pcs_simgrid_options_join(options);
    return pcs_text_is_line(field->text) ? NULL : "has a control character";
}

static const char *read_options(const struct pcs_node *node, void *field)
{
    [[gnu::cleanup(pcs_words_fini)]] struct pcs_words options = {};
    const char *wrong = NULL;

    if (!pcs_simgrid_options_add(&options, node->text))
        wrong = "not of the form NAME:VALUE";
    else if (options.items_n > 0)
        wrong = store(&options, node->place, field);
    return wrong;
}

static void print_options(const void *field, FILE *out)
{
    const struct pcs_simgrid_options *options = field;

    pcs_yaml_print_quoted(options->text ? options->text : "", out);
}

const struct pcs_key_type pcs_key_simgrid_options = {
    .allowed = "options without --cfg=, such as \"network/model:CM02 smpi/bw-factor:0:0.5\"",
    .read = read_options,
    .print = print_options};
