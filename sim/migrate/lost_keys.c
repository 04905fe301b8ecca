#include "sim/migrate/lost_keys.h"

#include <fnmatch.h>
#include <math.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/growing_string.h"
#include "sim/base/text/quantity.h"
#include "sim/base/version/stored_format.h"

#define NAMES_KEY "platform.slow_host_names"

struct pcs_node *pcs_lost_keys_find(struct pcs_document *document,
                                    const struct pcs_yaml_keys *manifest,
                                    const struct pcs_node *stored)
{
    const char *record = pcs_yaml_text(manifest, PCS_STATED_KEY, NULL);
    struct pcs_error ignored;

    /* Later releases lose nothing, and the spec file that their record names may have changed. */
    if (!record || fnmatch("1.[56].*", pcs_yaml_text(manifest, "program", ""), 0) != 0)
        return NULL;
    /* A rerun passed the record on, but did run without the keys. It has no copy of a platform. */
    if (!pcs_yaml_find(manifest, "platform_file") || !pcs_node_at(stored, "platform.file"))
        return NULL;
    const struct pcs_node *entries = pcs_document_parse(document, manifest->file, record, &ignored);
    if (!entries || entries->kind != PCS_NODE_MAPPING)
        return NULL;
    struct pcs_node *stated = pcs_node_create(document, PCS_NODE_MAPPING, entries->place, "", 0);
    for (const struct pcs_node *entry = entries->children; entry; entry = entry->next)
        pcs_node_put(document, stated, entry->key->text, entry, false, &ignored);
    return stated;
}

static const char *text_at(const struct pcs_node *tree, const char *path)
{
    const struct pcs_node *node = pcs_node_at(tree, path);

    return node ? node->text : "";
}

static double number_at(const struct pcs_node *tree, const char *path)
{
    return strtod(text_at(tree, path), NULL);
}

static void print_key(const char *path, const struct pcs_node *value, struct pcs_string *lines)
{
    const struct pcs_node *name = value->children ? value->children : value;

    pcs_string_add(lines, "  %s: ", strchr(path, '.') + 1);
    if (strcmp(path, NAMES_KEY) != 0) {
        pcs_string_add(lines, "%s\n", pcs_quantity_print(strtod(value->text, NULL)).text);
        return;
    }
    pcs_string_add(lines, "[\"%s\"", name->text);
    while (name != value && (name = name->next))
        pcs_string_add(lines, ", \"%s\"", name->text);
    pcs_string_add(lines, "]\n");
}

/** Print the lost keys as the section `platform` of a scenario.yaml has them today. */
static void print_keys(const struct pcs_node *stated, const struct pcs_node *stored,
                       struct pcs_string *lines)
{
    const char *schedule = text_at(stored, "collective.schedule");
    const struct pcs_node *names = pcs_node_at(stated, NAMES_KEY);
    const bool has_drawn = number_at(stated, "platform.slow_hosts") > 0;
    const bool has_named = names && !pcs_node_is_none(names);
    const bool has_nodes =
        (strcmp(schedule, "two-level") == 0 || strcmp(schedule, "mixed-radix") == 0) &&
        number_at(stated, "platform.ranks_per_node") >=
            2 * fmax(number_at(stored, "replica_gpus"), 1);
    const struct {
        const char *path;
        bool had_effect;
    } keys[] = {{"platform.slow_hosts", has_drawn},
                {NAMES_KEY, has_named},
                {"platform.slow_factor", has_drawn || has_named},
                {"platform.ranks_per_node", has_nodes},
                {"platform.scale", number_at(stated, "platform.scale") > 1}};

    for (size_t i = 0; i < countof(keys); i++) {
        const struct pcs_node *value = pcs_node_at(stated, keys[i].path);
        if (value && keys[i].had_effect && !pcs_node_at(stored, keys[i].path))
            print_key(keys[i].path, value, lines);
    }
}

int pcs_lost_keys_restore(struct pcs_document *document, const struct pcs_node *stated,
                          struct pcs_node *stored, struct pcs_error *error)
{
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string lines = {};

    print_keys(stated, stored, &lines);
    const struct pcs_node *keys =
        pcs_document_parse(document, stated->place.source->name, pcs_string_text(&lines), error);
    int rc = keys ? 0 : -1;
    for (const struct pcs_node *key = keys ? keys->children : NULL; rc == 0 && key; key = key->next)
        rc = pcs_node_put(document, pcs_node_at(stored, "platform"), key->key->text, key, false,
                          error);
    return rc;
}
