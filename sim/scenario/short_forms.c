#include "sim/scenario/short_forms.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/scenario/keys/key.h"
#include "sim/scenario/network/cluster_name.h"

/** Put an empty mapping in the place of a scalar. @return it */
static struct pcs_node *replace_by_mapping(struct pcs_document *document, struct pcs_node **link)
{
    struct pcs_node *mapping = pcs_node_replace(document, link, "");

    mapping->kind = PCS_NODE_MAPPING;
    return mapping;
}

static void put_text(struct pcs_document *document, struct pcs_node *mapping, const char *key,
                     const char *text)
{
    const struct pcs_node *value =
        pcs_node_create(document, PCS_NODE_SCALAR, mapping->place, text, strlen(text));
    struct pcs_error ignored;

    (void)pcs_node_put(document, mapping, key, value, mapping->is_override, &ignored);
}

/* A number without its unit is expanded too, so that the error says what is missing. */
void pcs_short_forms_expand_model(struct pcs_document *document, struct pcs_node **link)
{
    struct pcs_node *node = *link;

    if (isdigit((unsigned char)node->text[strspn(node->text, "+-.")])) {
        struct pcs_node *model = replace_by_mapping(document, link);
        put_text(document, model, "distribution", "constant");
        put_text(document, model, "value", node->text);
        return;
    }
    for (link = &node->children; *link; link = &(*link)->next) {
        const bool holds_models = !(*link)->key || (*link)->kind == PCS_NODE_MAPPING ||
                                  strcmp((*link)->key->text, "of") == 0;
        if (holds_models)
            pcs_short_forms_expand_model(document, link);
    }
}

static void expand_platform(struct pcs_document *document, struct pcs_node **link)
{
    char *name = pcs_cluster_name((*link)->text);

    put_text(document, replace_by_mapping(document, link), pcs_cluster_key(name), name);
    free(name);
}

static void expand_section(struct pcs_document *document, struct pcs_node *section)
{
    for (struct pcs_node **link = &section->children; *link; link = &(*link)->next) {
        const struct pcs_key *key = pcs_key_find_in(section->key->text, (*link)->key->text);
        if (key && key->type == &pcs_key_delay)
            pcs_short_forms_expand_model(document, link);
    }
}

void pcs_short_forms_expand(struct pcs_document *document, struct pcs_node *root)
{
    for (struct pcs_node **link = &root->children; root->kind == PCS_NODE_MAPPING && *link;
         link = &(*link)->next) {
        const bool is_name = strcmp((*link)->key->text, "platform") == 0 && *(*link)->text &&
                             !pcs_node_is_null(*link);
        if (is_name)
            expand_platform(document, link);
        if ((*link)->kind == PCS_NODE_MAPPING)
            expand_section(document, *link);
    }
}
