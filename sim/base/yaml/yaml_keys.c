#include "sim/base/yaml/yaml_keys.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "sim/base/text/growing_string.h"

void pcs_yaml_keys_add(struct pcs_yaml_keys *keys, const char *path, const char *text)
{
    *PCS_PUSH(keys->items, keys->items_n) =
        (struct pcs_yaml_key){.path = pcs_text_copy(path), .text = pcs_text_copy(text)};
}

void pcs_yaml_keys_set(struct pcs_yaml_keys *keys, const char *path, const char *text)
{
    const struct pcs_yaml_key *found = pcs_yaml_find(keys, path);

    if (found) {
        free(found->text);
        keys->items[found - keys->items].text = pcs_text_copy(text);
    } else {
        pcs_yaml_keys_add(keys, path, text);
    }
}

void pcs_yaml_keys_remove(struct pcs_yaml_keys *keys, const char *path)
{
    const struct pcs_yaml_key *found = pcs_yaml_find(keys, path);

    if (!found)
        return;
    const int i = (int)(found - keys->items);
    free(found->path);
    free(found->text);
    memmove(&keys->items[i], &keys->items[i + 1], (size_t)(--keys->items_n - i) * sizeof *found);
}

void pcs_yaml_keys_flatten(const struct pcs_node *node, const char *path,
                           struct pcs_yaml_keys *keys)
{
    struct pcs_string below = {};
    int i = 0;

    if (node->kind == PCS_NODE_SCALAR) {
        pcs_yaml_keys_add(keys, path, node->text);
        keys->items[keys->items_n - 1].line = node->place.line;
        keys->items[keys->items_n - 1].column = node->place.column;
        return;
    }
    pcs_string_add(&below, "%s%s", path, *path && node->kind == PCS_NODE_MAPPING ? "." : "");
    const size_t length = below.length;
    for (const struct pcs_node *child = node->children; child; child = child->next) {
        below.length = length;
        if (child->key)
            pcs_string_add_bytes(&below, child->key->text, strlen(child->key->text));
        else
            pcs_string_add(&below, "[%d]", i++);
        pcs_yaml_keys_flatten(child, pcs_string_text(&below), keys);
    }
    pcs_string_fini(&below);
}

int pcs_yaml_keys_take(const struct pcs_node *root, const char *name, struct pcs_yaml_keys *keys,
                       struct pcs_error *error)
{
    *keys = (struct pcs_yaml_keys){.file = pcs_text_copy(name)};
    if (!root || pcs_node_expect(root, PCS_NODE_MAPPING, "keys", error) < 0)
        return -1;
    pcs_yaml_keys_flatten(root, "", keys);
    return 0;
}

int pcs_yaml_keys_read(const char *file, struct pcs_yaml_keys *keys, struct pcs_error *error)
{
    struct pcs_document document = {NULL};
    const struct pcs_node *root =
        pcs_document_read_limited(&document, file, PCS_STORED_BYTES_MAX, error);
    const int rc = pcs_yaml_keys_take(root, file, keys, error);

    pcs_document_fini(&document);
    return rc;
}

int pcs_yaml_keys_parse(const char *text, struct pcs_yaml_keys *keys, struct pcs_error *error)
{
    struct pcs_document document = {NULL};
    const int rc =
        pcs_yaml_keys_take(pcs_document_parse(&document, "keys", text, error), "keys", keys, error);

    pcs_document_fini(&document);
    return rc;
}

void pcs_yaml_keys_expand(struct pcs_yaml_keys *keys, const struct pcs_yaml_key *key)
{
    if (*key->text != '{' && *key->text != '[')
        return;
    struct pcs_document document = {NULL};
    struct pcs_error ignored;
    const struct pcs_node *root = pcs_document_parse(&document, key->path, key->text, &ignored);

    if (root)
        pcs_yaml_keys_flatten(root, key->path, keys);
    pcs_document_fini(&document);
}

void pcs_yaml_keys_fini(struct pcs_yaml_keys *keys)
{
    for (int i = 0; i < keys->items_n; i++) {
        free(keys->items[i].path);
        free(keys->items[i].text);
    }
    free(keys->items);
    free(keys->file);
    *keys = (struct pcs_yaml_keys){0};
}

const struct pcs_yaml_key *pcs_yaml_find(const struct pcs_yaml_keys *keys, const char *path)
{
    for (int i = 0; i < keys->items_n; i++) {
        if (*keys->items[i].path == *path && strcmp(keys->items[i].path, path) == 0)
            return &keys->items[i];
    }
    return NULL;
}

const char *pcs_yaml_text(const struct pcs_yaml_keys *keys, const char *path, const char *otherwise)
{
    const struct pcs_yaml_key *key = pcs_yaml_find(keys, path);

    return key ? key->text : otherwise;
}

int pcs_yaml_count(const struct pcs_yaml_keys *keys, const char *path, uint64_t min, uint64_t max,
                   uint64_t *value, struct pcs_error *error)
{
    const struct pcs_yaml_key *key = pcs_yaml_find(keys, path);
    char *end;

    if (!key)
        return 0;
    errno = 0;
    const uint64_t found = strtoull(key->text, &end, 10);
    if (key->text[0] < '0' || key->text[0] > '9' || *end || errno || found < min || found > max) {
        const struct pcs_source source = {.name = keys->file, .has_places = true};
        return pcs_error_at(error, (struct pcs_place){&source, key->line, key->column},
                            "%s is %s, expected a whole number from %" PRIu64 " to %" PRIu64, path,
                            pcs_quote(key->text).text, min, max);
    }
    *value = found;
    return 0;
}
