#include "sim/scenario/sweep_file/variation.h"

#include <string.h>

#include "sim/scenario/load.h"

void pcs_sweep_put_entry(struct pcs_document *document, struct pcs_node *mapping, const char *key,
                         struct pcs_node *value, bool goes_last)
{
    struct pcs_node **link = &mapping->children;

    while (*link && strcmp((*link)->key->text, key) != 0)
        link = &(*link)->next;
    if (*link)
        *link = (*link)->next;
    while (goes_last && *link)
        link = &(*link)->next;
    value->key = pcs_node_create(document, PCS_NODE_SCALAR, value->place, key, strlen(key));
    value->next = *link;
    *link = value;
}

/** @param axes  a mapping of keys to values, a list of such mappings, or NULL */
static bool has_axis(const struct pcs_node *axes, const char *key)
{
    for (const struct pcs_node *one = axes ? axes->children : NULL; one; one = one->next) {
        if (one->key ? strcmp(one->key->text, key) == 0 : has_axis(one, key))
            return true;
    }
    return false;
}

static int add_axis(const struct pcs_variation *variation, int i, struct pcs_document *document,
                    struct pcs_node *root, struct pcs_error *error)
{
    struct pcs_node *vary = pcs_node_at(root, "vary");
    struct pcs_phrase key = {""};
    struct pcs_node *values =
        pcs_setting_parse_list(document, "--vary", variation->vary[i], &key, error);

    if (!values)
        return -1;
    /* No key has a mapping with `from` or `to` as its value, so this one is a range. */
    if (!values->children->next &&
        (pcs_node_at(values->children, "from") || pcs_node_at(values->children, "to")))
        values = values->children;
    for (int k = 0; k < i; k++) {
        if (strncmp(variation->vary[k], variation->vary[i], strlen(key.text) + 1) == 0)
            return pcs_error_at(error, values->place,
                                "%s is given twice; expected all its values in one option",
                                key.text);
    }
    if (has_axis(pcs_node_at(root, "zip"), key.text))
        return pcs_error_at(error, values->place,
                            "%s stands under zip; change its values in the file", key.text);
    if (!vary) {
        vary = pcs_node_create(document, PCS_NODE_MAPPING, values->place, "", 0);
        pcs_sweep_put_entry(document, root, "vary", vary, false);
    }
    if (pcs_node_expect(vary, PCS_NODE_MAPPING, "a mapping of keys to lists of values", error) < 0)
        return -1;
    pcs_sweep_put_entry(document, vary, key.text, values, false);
    return 0;
}

static int set_repeat(const char *text, struct pcs_document *document, struct pcs_node *root,
                      struct pcs_error *error)
{
    struct pcs_phrase name = {""};

    pcs_phrase_add(&name, "--repeat %s", text);
    struct pcs_node *value = pcs_document_parse(document, name.text, text, error);
    if (!value)
        return -1;
    if (has_axis(pcs_node_at(root, "vary"), "seed") || has_axis(pcs_node_at(root, "zip"), "seed"))
        return pcs_error_at(error, value->place, "the seed varies too; expected only one of them");
    pcs_sweep_put_entry(document, root, "repeat", value, false);
    return 0;
}

struct pcs_node *pcs_variation_apply(const struct pcs_variation *variation,
                                     struct pcs_document *document, struct pcs_node *file,
                                     struct pcs_error *error)
{
    struct pcs_node *root = file;

    if (pcs_node_expect(file, PCS_NODE_MAPPING, "a scenario or a sweep", error) < 0)
        return NULL;
    if (!pcs_node_at(file, "scenario")) {
        root = pcs_node_create(document, PCS_NODE_MAPPING, file->place, "", 0);
        pcs_sweep_put_entry(document, root, "scenario", file, false);
    }
    for (int i = 0; i < variation->vary_n; i++) {
        if (add_axis(variation, i, document, root, error) < 0)
            return NULL;
    }
    return variation->repeat && set_repeat(variation->repeat, document, root, error) < 0 ? NULL
                                                                                         : root;
}
