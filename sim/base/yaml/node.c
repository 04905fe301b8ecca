/*
 * Trees of YAML: finding, changing and printing nodes. They live as long as their document.
 */
#define _GNU_SOURCE /* strchrnul */
#include <ctype.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "sim/base/text/allocate.h"
#include "sim/base/yaml/yaml.h"

struct pcs_block {
    struct pcs_block *next;
    max_align_t bytes[];
};

void *pcs_document_alloc(struct pcs_document *document, size_t size)
{
    struct pcs_block *block = pcs_allocate(1, sizeof *block + size);

    block->next = document->blocks;
    document->blocks = block;
    return block->bytes;
}

void pcs_document_fini(struct pcs_document *document)
{
    while (document->blocks) {
        struct pcs_block *next = document->blocks->next;
        free(document->blocks);
        document->blocks = next;
    }
}

/* ---- the tree ----------------------------------------------------------------------------- */

struct pcs_node *pcs_node_create(struct pcs_document *document, enum pcs_node_kind kind,
                                 struct pcs_place place, const char *text, size_t length)
{
    struct pcs_node *node = pcs_document_alloc(document, sizeof *node + length + 1);

    node->kind = kind;
    node->place = place;
    memcpy(node->text, text, length);
    return node;
}

struct pcs_node *pcs_node_replace(struct pcs_document *document, struct pcs_node **link,
                                  const char *text)
{
    struct pcs_node *node =
        pcs_node_create(document, PCS_NODE_SCALAR, (*link)->place, text, strlen(text));

    node->is_override = (*link)->is_override;
    node->key = (*link)->key;
    node->next = (*link)->next;
    *link = node;
    return node;
}

static bool is_named(const struct pcs_node *node, const char *key, size_t length)
{
    return (length == 0 || *node->key->text == *key) &&
           strncmp(node->key->text, key, length) == 0 && !node->key->text[length];
}

struct pcs_node *pcs_node_at(const struct pcs_node *root, const char *path)
{
    const size_t length = (size_t)(strchrnul(path, '.') - path);
    struct pcs_node *child = root->kind == PCS_NODE_MAPPING ? root->children : NULL;

    while (child && !is_named(child, path, length))
        child = child->next;
    return child && path[length] ? pcs_node_at(child, path + length + 1) : child;
}

/* The link that points to the value of a key, or the last link, which is NULL. */
static struct pcs_node **find_link(struct pcs_node *mapping, const char *key, size_t length)
{
    struct pcs_node **link = &mapping->children;

    while (*link && !is_named(*link, key, length))
        link = &(*link)->next;
    return link;
}

struct pcs_node *pcs_node_copy(struct pcs_document *document, const struct pcs_node *node,
                               bool is_override)
{
    struct pcs_node *made =
        pcs_node_create(document, node->kind, node->place, node->text, strlen(node->text));
    struct pcs_node **end = &made->children;

    for (const struct pcs_node *child = node->children; child; child = child->next) {
        *end = pcs_node_copy(document, child, is_override);
        (*end)->key = child->key;
        end = &(*end)->next;
    }
    made->plain = node->plain;
    made->is_folded = node->is_folded;
    made->is_override = is_override;
    return made;
}

static void copy_marks(struct pcs_node *copy, const struct pcs_node *node)
{
    copy->is_override = node->is_override;
    copy->replaced = node->replaced;
    for (copy = copy->children, node = node->children; copy && node;
         copy = copy->next, node = node->next)
        copy_marks(copy, node);
}

struct pcs_node *pcs_node_clone(struct pcs_document *document, const struct pcs_node *node)
{
    struct pcs_node *copy = pcs_node_copy(document, node, false);

    copy_marks(copy, node);
    return copy;
}

#define DIGITS "0123456789"

/** One step of a path. */
struct step {
    const char *name;
    size_t length;
    const char *rest; /* NULL after the last step */
};

/* "of[1].value" has the same steps as "of.1.value". */
static struct step first_step(const char *path)
{
    const size_t digits = *path == '[' ? strspn(path + 1, DIGITS) : 0;
    const bool is_index = digits > 0 && path[1 + digits] == ']';
    const size_t length = is_index       ? digits
                          : *path == '[' ? strcspn(path, ".")
                                         : strcspn(path, ".[");
    const char *end = path + length + (is_index ? 2 : 0);

    return (struct step){path + is_index, length, *end ? end + (*end == '.') : NULL};
}

/** @return the link to the item of @p list that @p step numbers, or NULL with @p error */
static struct pcs_node **find_item(struct pcs_node *list, struct step step, struct pcs_place place,
                                   struct pcs_error *error)
{
    const bool is_number = step.length > 0 && strspn(step.name, DIGITS) >= step.length;
    struct pcs_node **link = &list->children;

    for (long i = is_number ? strtol(step.name, NULL, 10) : LONG_MAX; i > 0 && *link; i--)
        link = &(*link)->next;
    if (*link)
        return link;
    pcs_error_at(error, place,
                 "%s is a list without the item \"%.*s\"; expected a number from 0 to %d",
                 list->key->text, (int)step.length, step.name, pcs_node_count(list) - 1);
    return NULL;
}

int pcs_node_put(struct pcs_document *document, struct pcs_node *root, const char *path,
                 const struct pcs_node *value, bool is_override, struct pcs_error *error)
{
    const struct step step = first_step(path);
    const bool is_item =
        root->kind == PCS_NODE_LIST && root->key && root->children &&
        (isdigit((unsigned char)*step.name) || root->children->kind == PCS_NODE_MAPPING);

    if (!is_item && pcs_node_expect(root, PCS_NODE_MAPPING, "a mapping with keys", error) < 0)
        return -1;
    struct pcs_node **link = is_item ? find_item(root, step, value->place, error)
                                     : find_link(root, step.name, step.length);
    if (!link)
        return -1;
    if (!*link || !step.rest) {
        struct pcs_node *key =
            pcs_node_create(document, PCS_NODE_SCALAR, value->place, step.name, step.length);
        struct pcs_node *made =
            step.rest ? pcs_node_create(document, PCS_NODE_MAPPING, value->place, "", 0)
                      : pcs_node_copy(document, value, is_override);
        made->key = is_item ? NULL : key;
        made->next = *link ? (*link)->next : NULL;
        made->replaced = *link && (*link)->is_override ? (*link)->replaced : *link;
        *link = made;
    }
    return step.rest ? pcs_node_put(document, *link, step.rest, value, is_override, error) : 0;
}

void pcs_node_remove(struct pcs_node *root, const char *path)
{
    const size_t length = strcspn(path, ".");
    struct pcs_node **link = find_link(root, path, length);

    if (*link && !path[length])
        *link = (*link)->next;
    else if (*link && (*link)->kind == PCS_NODE_MAPPING)
        pcs_node_remove(*link, path + length + 1);
}

int pcs_node_count(const struct pcs_node *node)
{
    int n = 0;

    for (const struct pcs_node *child = node->children; child; child = child->next)
        n++;
    return n;
}

bool pcs_node_is_null(const struct pcs_node *node)
{
    return node->kind == PCS_NODE_SCALAR && node->plain &&
           (!*node->text || strcmp(node->text, "~") == 0 || strcasecmp(node->text, "null") == 0);
}

bool pcs_node_is_none(const struct pcs_node *node)
{
    return strcmp(node->text, "none") == 0;
}

const char *pcs_node_folding_hint(const struct pcs_node *node)
{
    return node->is_folded
               ? " (the value continues on the next line; check the indentation and the commas)"
               : "";
}

bool pcs_node_joins_items(const struct pcs_node *node)
{
    return node->is_folded && strstr(node->text, " - ");
}

bool pcs_node_equals(const struct pcs_node *a, const struct pcs_node *b)
{
    if (a->kind != b->kind || strcmp(a->text, b->text) != 0)
        return false;
    for (a = a->children, b = b->children; a && b; a = a->next, b = b->next) {
        if ((a->key && strcmp(a->key->text, b->key->text) != 0) || !pcs_node_equals(a, b))
            return false;
    }
    return a == b;
}

const char *pcs_node_kind_name(const struct pcs_node *node)
{
    return node->kind == PCS_NODE_MAPPING ? "a mapping"
           : node->kind == PCS_NODE_LIST  ? "a list"
           : pcs_node_is_null(node)       ? "no value"
                                          : "a single value";
}

int pcs_node_expect(const struct pcs_node *node, enum pcs_node_kind kind, const char *what,
                    struct pcs_error *error)
{
    if (node->kind == kind)
        return 0;
    return pcs_error_at(error, node->place, "%s%s%s%s; expected %s",
                        node->key ? node->key->text : "", node->key ? ": " : "",
                        pcs_node_kind_name(node), pcs_node_folding_hint(node), what);
}

void pcs_yaml_print_quoted(const char *text, FILE *out)
{
    fputc('"', out);
    for (; *text; text++) {
        if (*text == '"' || *text == '\\')
            fputc('\\', out);
        fputc(*text, out);
    }
    fputc('"', out);
}

/** @param is_alone  it is not inside a list or mapping, so braces after its start need no quotes
 *  @return the length of a quoted word that needs no quotes, without them; 0 for any other text */
static size_t plain_length(const char *quoted, bool is_alone)
{
    static const char word[] =
        "{}abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_./-%+";
    const size_t length = strspn(quoted + 1, is_alone ? word : word + strlen("{}"));

    if (quoted[1 + length] != '"' || strchr("-%{}", quoted[1]) ||
        strncasecmp(quoted, "\"null\"", length + 2) == 0)
        return 0;
    return length;
}

void pcs_yaml_drop_needless_quotes(char *text)
{
    const bool is_alone = *text == '"';
    char *kept = text;
    bool is_inside = false;

    if (!strchr("\"{[", *text)) /* Quotes inside a plain scalar belong to it. */
        return;
    while (*text) {
        const size_t length = *text == '"' && !is_inside ? plain_length(text, is_alone) : 0;
        if (length > 0) {
            memmove(kept, text + 1, length);
            kept += length;
            text += length + 2;
            continue;
        }
        if (is_inside && *text == '\\' && text[1])
            *kept++ = *text++;
        else
            is_inside ^= *text == '"';
        *kept++ = *text++;
    }
    *kept = '\0';
}

void pcs_node_print(const struct pcs_node *node, FILE *out)
{
    const bool is_mapping = node->kind == PCS_NODE_MAPPING;

    if (node->kind == PCS_NODE_SCALAR) {
        if (node->plain)
            fputs(node->text, out);
        else
            pcs_yaml_print_quoted(node->text, out);
        return;
    }
    fputc(is_mapping ? '{' : '[', out);
    for (const struct pcs_node *child = node->children; child; child = child->next) {
        if (is_mapping) {
            pcs_node_print(child->key, out);
            fputs(": ", out);
        }
        pcs_node_print(child, out);
        fputs(child->next ? ", " : "", out);
    }
    fputc(is_mapping ? '}' : ']', out);
}
