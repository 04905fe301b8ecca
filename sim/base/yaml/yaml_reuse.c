#include "sim/base/yaml/yaml_reuse.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"

/* ---- anchors and aliases --------------------------------------------------------------------- */

void pcs_anchors_begin(struct pcs_anchors *anchors, const char *name, const struct pcs_node *node)
{
    int known_n = anchors->names.n;
    const int number = pcs_dictionary_add_text(&anchors->names, name);
    struct pcs_anchor *anchor =
        number < known_n ? &anchors->of_name[number] : PCS_PUSH(anchors->of_name, known_n);

    *anchor = (struct pcs_anchor){.node = node};
}

void pcs_anchors_end(struct pcs_anchors *anchors, const char *name)
{
    anchors->of_name[pcs_dictionary_find(&anchors->names, name, strlen(name))].is_complete = true;
}

const struct pcs_node *pcs_anchors_find(const struct pcs_anchors *anchors, const char *name,
                                        struct pcs_place place)
{
    const int number = pcs_dictionary_find(&anchors->names, name, strlen(name));

    if (number < 0)
        pcs_error_at(anchors->error, place,
                     "an alias without an anchor; expected &%s before it, or quotes around a text "
                     "that begins with *",
                     name);
    else if (!anchors->of_name[number].is_complete)
        pcs_error_at(anchors->error, place,
                     "an alias inside the value that it copies; expected *%s after that value",
                     name);
    else
        return anchors->of_name[number].node;
    return NULL;
}

/* Written out, each key and each value needs a separator and a blank, or two brackets. */
static size_t count_bytes(const struct pcs_node *node)
{
    size_t bytes = strlen(node->text) + 2;

    for (const struct pcs_node *child = node->children; child; child = child->next)
        bytes += count_bytes(child) + (child->key ? count_bytes(child->key) : 0);
    return bytes;
}

static bool is_too_deep(const struct pcs_node *node, int level)
{
    bool is_deep = node->kind != PCS_NODE_SCALAR && level >= PCS_YAML_DEPTH_MAX;

    for (const struct pcs_node *child = node->children; child && !is_deep; child = child->next)
        is_deep = is_too_deep(child, level + 1);
    return is_deep;
}

struct pcs_node *pcs_anchors_copy(struct pcs_anchors *anchors, const struct pcs_node *node,
                                  struct pcs_place place, int level)
{
    anchors->bytes += count_bytes(node);
    if (anchors->bytes > PCS_YAML_BYTES_MAX) {
        pcs_error_at(anchors->error, place,
                     "too large with its aliases written out; expected at most %zu bytes",
                     PCS_YAML_BYTES_MAX);
        return NULL;
    }
    if (is_too_deep(node, level)) {
        pcs_error_at(anchors->error, place,
                     "nested too deeply with this alias written out; expected at most %d levels",
                     PCS_YAML_DEPTH_MAX);
        return NULL;
    }
    struct pcs_node *copy = pcs_node_copy(anchors->document, node, false);
    copy->place = place;
    return copy;
}

void pcs_anchors_fini(struct pcs_anchors *anchors)
{
    pcs_dictionary_fini(&anchors->names);
    free(anchors->of_name);
}

/* ---- merge keys ------------------------------------------------------------------------------ */

bool pcs_yaml_is_merge_key(const struct pcs_node *key)
{
    return key->plain && strcmp(key->text, "<<") == 0;
}

static bool has_key(const struct pcs_node *mapping, const char *key)
{
    const struct pcs_node *entry = mapping->children;

    while (entry && strcmp(entry->key->text, key) != 0)
        entry = entry->next;
    return entry != NULL;
}

/**
 * Insert at @p link the entries of @p from that @p mapping lacks. An anchor may name @p from, so it
 * stays intact. It is not in the tree, so the new entries can share what is below its own.
 *
 * @return the link after them, or NULL with @p error
 */
static struct pcs_node **insert_entries(struct pcs_document *document,
                                        const struct pcs_node *mapping, struct pcs_node **link,
                                        const struct pcs_node *from, struct pcs_error *error)
{
    if (from->kind != PCS_NODE_MAPPING) {
        pcs_error_at(error, from->place,
                     "<<: %s; expected a mapping or its alias, or a list of these",
                     pcs_node_kind_name(from));
        return NULL;
    }
    for (const struct pcs_node *entry = from->children; entry; entry = entry->next) {
        if (has_key(mapping, entry->key->text))
            continue;
        struct pcs_node *added =
            pcs_node_create(document, entry->kind, entry->place, entry->text, strlen(entry->text));
        added->plain = entry->plain;
        added->is_folded = entry->is_folded;
        added->key = entry->key;
        added->children = entry->children;
        added->next = *link;
        *link = added;
        link = &added->next;
    }
    return link;
}

int pcs_yaml_merge(struct pcs_document *document, struct pcs_node *mapping, struct pcs_error *error)
{
    struct pcs_node **link = &mapping->children;

    while (*link && !pcs_yaml_is_merge_key((*link)->key))
        link = &(*link)->next;
    const struct pcs_node *value = *link;
    if (!value)
        return 0;
    *link = value->next;
    const bool is_list = value->kind == PCS_NODE_LIST;
    for (const struct pcs_node *from = is_list ? value->children : value; from;
         from = is_list ? from->next : NULL) {
        link = insert_entries(document, mapping, link, from, error);
        if (!link)
            return -1;
        if (pcs_node_count(mapping) > PCS_YAML_ENTRIES_MAX)
            return pcs_error_at(
                error, from->place,
                "too many keys in one mapping after this merge; expected at most %d",
                PCS_YAML_ENTRIES_MAX);
    }
    return 0;
}
