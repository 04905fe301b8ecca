#include "sim/scenario/simgrid_options.h"

#include <string.h>

#include "sim/base/text/allocate.h"
#include "sim/scenario/keys/key.h"

void pcs_simgrid_options_expect(struct pcs_scenario *scenario, const char *text)
{
    struct pcs_simgrid_options *options = &scenario->simgrid_options;

    if (!options->text && *text)
        options->text = pcs_text_copy(text);
    scenario->matches_launcher = !options->text || strcmp(options->text, text) == 0;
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
    struct pcs_words options = {};
    const char *wrong = NULL;

    if (!pcs_simgrid_options_add(&options, node->text))
        wrong = "not of the form NAME:VALUE";
    else if (options.items_n > 0)
        wrong = store(&options, node->place, field);
    pcs_words_fini(&options);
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
