/*
 * The type of keys whose value is a name or a list of names, such as hosts or links.
 */
#include <string.h>

#include "sim/base/text/allocate.h"
#include "sim/scenario/keys/key.h"

static const char *add_name(const struct pcs_node *node, void *field)
{
    struct pcs_name_list *list = field;
    const size_t length = strlen(node->text);

    if (node->kind != PCS_NODE_SCALAR || pcs_node_is_null(node) || length == 0 ||
        length >= sizeof *list->at || node->text[strspn(node->text, PCS_NAME_CHARACTERS)])
        return "not a name";
    memcpy(PCS_PUSH(list->at, list->n), node->text, length + 1);
    return NULL;
}

static int read_list(const struct pcs_key *key, const struct pcs_node *node, void *field,
                     struct pcs_error *error)
{
    return node->children ? pcs_key_read_items(key, node, field, error)
                          : pcs_error_at(error, node->place, "%s: an empty list; expected %s",
                                         key->path, key->type->allowed);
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
