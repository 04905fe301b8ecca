/*
 * The endings of keys in a sweep and its options are replaced by whole keys before anything else
 * reads them. Columns and stored files thus never depend on which endings are unique.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "sim/scenario/keys/endings.h"
#include "sim/scenario/keys/sweep_keys.h"
#include "sim/scenario/sweep_file/sweep.h"

/** A key with its value or values. */
struct entry {
    struct pcs_phrase path;
    struct pcs_node *value;
    struct pcs_node *mapping; /**< that holds it; NULL for an option */
    bool is_axis;
    char **option;
};

struct entries {
    struct entry *items;
    int n;
};

/** @param part  a mapping, a list of mappings, or NULL */
static void add_part(struct entries *entries, struct pcs_node *part, bool is_axis)
{
    for (struct pcs_node *node = part ? part->children : nullptr; node; node = node->next) {
        struct entry entry = {.value = node, .mapping = part, .is_axis = is_axis};
        if (!node->key) {
            add_part(entries, node, is_axis);
            continue;
        }
        pcs_phrase_add(&entry.path, "%s", node->key->text);
        *PCS_PUSH(entries->items, entries->n) = entry;
    }
}

/** A text that cannot be parsed is refused when it is applied. */
static void add_options(struct entries *entries, struct pcs_document *document,
                        const struct pcs_words *options)
{
    for (int i = 0; options && i < options->items_n; i++) {
        struct entry entry = {.option = &options->items[i]};
        entry.value =
            pcs_setting_parse(document, options->items[i], &entry.path, &(struct pcs_error){});
        if (entry.value)
            *PCS_PUSH(entries->items, entries->n) = entry;
    }
}

/** An override can bring keys of its own, such as the parameters of a delay model. */
static void note_values(const struct entry *entry, struct pcs_yaml_keys *stated)
{
    const bool has_several = entry->is_axis && entry->value->kind == PCS_NODE_LIST;
    struct pcs_phrase path = entry->path;

    if (pcs_ending_complete(&path, stated, entry->value->place, &(struct pcs_error){}) < 0 ||
        !pcs_path_is_known(path.text))
        return;
    pcs_yaml_keys_add(stated, path.text,
                      entry->is_axis && pcs_path_is_known(entry->path.text) ? PCS_VARIED : "");
    for (const struct pcs_node *value = has_several ? entry->value->children : entry->value; value;
         value = has_several ? value->next : nullptr) {
        if (value->kind == PCS_NODE_MAPPING && has_several == entry->is_axis)
            pcs_yaml_keys_flatten(value, path.text, stated);
    }
}

/** As with a whole key, --vary takes the place of the file's values. */
static int rename_entry(struct pcs_document *document, const struct entry *entry,
                        struct pcs_error *error)
{
    const char *path = entry->path.text;
    struct pcs_node *value = entry->value, **link = &entry->mapping->children;
    const struct pcs_node *other = nullptr;

    for (struct pcs_node **at = link; *at; at = &(*at)->next) {
        link = *at == value ? at : link;
        other = strcmp((*at)->key->text, path) == 0 ? *at : other;
    }
    if (other && (other->place.source->is_option || !value->place.source->is_option))
        return pcs_error_at(error, value->key->place, "%s is given twice; expected it once", path);
    value->key = pcs_node_create(document, PCS_NODE_SCALAR, value->key->place, path, strlen(path));
    if (other) {
        *link = value->next;
        pcs_sweep_put_entry(document, entry->mapping, path, value, false);
    }
    return 0;
}

static int complete(struct pcs_document *document, struct entry *entry,
                    const struct pcs_yaml_keys *stated, struct pcs_error *error)
{
    const struct pcs_phrase typed = entry->path;
    const struct pcs_node *key = entry->value->key;

    if (pcs_ending_complete(&entry->path, stated, (key ? key : entry->value)->place, error) < 0)
        return -1;
    if (strcmp(typed.text, entry->path.text) == 0)
        return 0;
    if (entry->mapping)
        return rename_entry(document, entry, error);
    char *whole = pcs_text_format("%s%s", entry->path.text, *entry->option + strlen(typed.text));
    free(*entry->option);
    *entry->option = whole;
    return 0;
}

int pcs_sweep_complete_keys(struct pcs_sweep *sweep, struct pcs_words *options,
                            struct pcs_error *error)
{
    [[gnu::cleanup(pcs_yaml_keys_fini)]] struct pcs_yaml_keys stated = {};
    struct entries entries = {};
    bool has_endings = false;
    int rc = 0;

    for (int part = PCS_SWEEP_KEY_SET; sweep->root && part <= PCS_SWEEP_KEY_EXCLUDE; part++)
        add_part(&entries, pcs_node_at(sweep->root, pcs_sweep_key_texts[part].name),
                 part != PCS_SWEEP_KEY_SET);
    add_options(&entries, &sweep->document, options);
    for (int i = 0; i < entries.n; i++)
        has_endings |= !pcs_path_is_known(entries.items[i].path.text);
    if (has_endings)
        pcs_yaml_keys_flatten(sweep->base.tree, "", &stated);
    for (int i = 0; has_endings && i < entries.n; i++)
        note_values(&entries.items[i], &stated);
    for (int i = 0; rc == 0 && i < entries.n; i++)
        rc = complete(&sweep->document, &entries.items[i], &stated, error);
    free(entries.items);
    return rc;
}
