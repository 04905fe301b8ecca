#include "sim/scenario/inspect.h"

#include <stdcountof.h>
#include <string.h>

#include "sim/migrate/former_defaults.h"
#include "sim/migrate/scenario.h"
#include "sim/scenario/keys/names.h"
#include "sim/scenario/load.h"

void pcs_inspect_omit_files(struct pcs_node *node)
{
    static const struct pcs_source source = {.name = "scenario", .omits_files = true};

    node->place.source = &source;
    for (struct pcs_node *child = node->children; child; child = child->next)
        pcs_inspect_omit_files(child);
}

struct pcs_node *pcs_inspect_parse(struct pcs_document *document, const char *text)
{
    struct pcs_error ignored;
    struct pcs_node *root = pcs_document_parse(document, "scenario", text, &ignored);

    if (root)
        pcs_inspect_omit_files(root);
    return root;
}

bool pcs_inspect_whole(struct pcs_document *document, struct pcs_node *root,
                       struct pcs_scenario *scenario)
{
    const struct pcs_node *format = pcs_node_at(root, "format");
    struct pcs_load_context context = {
        .origin = PCS_TREE_WRITTEN_OUT, .former_defaults = PCS_FORMER_QUORUM, .is_as_stored = true};
    struct pcs_error ignored;

    if (!format)
        context.former_defaults |= PCS_FORMER_FORMAT_1;
    if (!format || !pcs_format_is_current(format))
        context.former_defaults |= PCS_FORMER_OF_STORED_RUN;
    /* A sweep folder stores these beside the keys. */
    pcs_node_remove(root, PCS_FIXED_DELAYS_KEY);
    pcs_node_remove(root, PCS_SEED_FILES_KEY);
    return pcs_scenario_load_values(document, root, context, scenario, &ignored) == 0;
}

static void read_if_valid(const struct pcs_key *key, const struct pcs_node *node,
                          struct pcs_scenario *scenario)
{
    struct pcs_error ignored;

    if (pcs_key_read(key, node, scenario, &ignored) == 0)
        scenario->origins[key - pcs_keys()] = PCS_ORIGIN_WRITTEN_OUT;
    else if (key->type->integer || key->type->number)
        memset((char *)scenario + key->offset, 0, key->size);
}

/* A preset of the costs sets all of them, so it must not follow one. */
static void read_section(const struct pcs_node *mapping, const char *section,
                         struct pcs_scenario *scenario)
{
    for (const struct pcs_node *node = mapping->children; node && node->key; node = node->next) {
        const struct pcs_key *key = pcs_key_find_in(section, node->key->text);
        if (key && (key->type != &pcs_key_preset || node == mapping->children))
            read_if_valid(key, node, scenario);
        else if (!key && !*section)
            read_section(node, node->key->text, scenario);
    }
}

struct pcs_scenario pcs_inspect_part(struct pcs_document *document, struct pcs_node *root)
{
    static const char *const of_kinds[] = {"collective.next_step", "collective.average",
                                           "collective.late"};
    struct pcs_scenario scenario = {.collective.kind = PCS_KIND_QUORUM};
    unsigned former = PCS_FORMER_QUORUM;
    struct pcs_error ignored;
    char word[PCS_KIND_SETTING_SIZE];

    (void)pcs_migrate_keys(document, root, &former, &ignored);
    read_section(root, "", &scenario);
    for (size_t i = 0; i < countof(of_kinds); i++) {
        const struct pcs_key *key = pcs_key_find(of_kinds[i]);
        if (!pcs_node_at(root, key->path) && pcs_key_of_kind(key, scenario.collective.kind, word))
            pcs_key_set_integer(key, (uint64_t)pcs_name_find(key->names, word)->value, &scenario);
    }
    return scenario;
}
