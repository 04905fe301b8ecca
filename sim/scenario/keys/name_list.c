/*
 * The type of keys whose value is a name or a list of names, such as hosts or links.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/array.h"
#include "sim/scenario/keys/key.h"

static const char *add_name(const struct pcs_node *node, void *field)
{
    struct pcs_name_list *list = field;
    const size_t length = strlen(node->text);

    if (node->kind != PCS_NODE_SCALAR || pcs_node_is_null(node) || length == 0 ||
        length >= sizeof *list->at || node->text[strspn(node->text, PCS_NAME_CHARACTERS)])
        return "not a name";
    if (PCS_GROW(list->at, list->n) < 0)
        return "out of memory";
    memcpy(list->at[list->n++], node->text, length + 1);
    return NULL;
}

static int read_list(const struct pcs_key *key, const struct pcs_node *node, void *field,
                     struct pcs_error *error)
{
    const char *wrong = node->children ? NULL : "an empty list";
    struct pcs_place place = node->place;

    for (const struct pcs_node *item = node->children; item && !wrong; item = item->next) {
        wrong = add_name(item, field);
        place = item->place;
    }
    if (!wrong)
        return 0;
    return pcs_error_at(error, place, "%s: %s; expected %s", key->path, wrong, key->type->allowed);
}

static void print_list(const void *field, FILE *out)
{
    const struct pcs_name_list *list = field;

    for (size_t i = 0; i < list->n; i++)
        fprintf(out, "%s\"%s\"", i ? ", " : "[", list->at[i]);
    fputc(']', out);
}

const struct pcs_key_type pcs_key_name_list = {.allowed = "a name or a list of names",
                                               .read = add_name,
                                               .read_tree = read_list,
                                               .tree = PCS_NODE_LIST,
                                               .print = print_list};
