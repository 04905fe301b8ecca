#include "sim/scenario/keys/truths.h"

#include <string.h>

#include "sim/scenario/keys/names.h"

const char *pcs_truth_spelling(const struct pcs_key *key, const char *text)
{
    if (key->names != pcs_truths)
        return text;
    if (strcmp(text, "True") == 0 || strcmp(text, "TRUE") == 0)
        return "true";
    return strcmp(text, "False") == 0 || strcmp(text, "FALSE") == 0 ? "false" : text;
}

static void respell_children(const struct pcs_node *parent, const struct pcs_phrase *parent_path)
{
    for (struct pcs_node *node = parent->children; node; node = node->next) {
        struct pcs_phrase path = *parent_path;
        if (parent->kind == PCS_NODE_MAPPING)
            pcs_phrase_add(&path, "%s%s", *path.text ? "." : "", node->key->text);
        const struct pcs_key *key = pcs_key_find(path.text);
        if (key)
            memmove(node->text, pcs_truth_spelling(key, node->text), strlen(node->text) + 1);
        respell_children(node, &path);
    }
}

void pcs_truths_respell(const struct pcs_node *settings)
{
    if (settings)
        respell_children(settings, &(struct pcs_phrase){""});
}
