/*
 * Any text gives either a message of one line, or a tree within the limits that shares no value and
 * has neither a merge key nor a key twice. tests/base/yaml.c also runs this on seeded inputs.
 *
 * Seeds: tests/fuzz/yaml-seeds workloads/sweeps/first.yaml workloads/scenarios/microbench.yaml
 */
#include <string.h>

#include "sim/base/text/quantity.h"
#include "sim/base/yaml/yaml_reuse.h"
#include "tests/fuzz/fuzz.h"

static void require(bool holds)
{
    if (!holds)
        abort();
}

static void check_keys(const struct pcs_node *mapping)
{
    require(pcs_node_count(mapping) <= PCS_YAML_ENTRIES_MAX);
    for (const struct pcs_node *entry = mapping->children; entry; entry = entry->next) {
        require(entry->key->kind == PCS_NODE_SCALAR && !pcs_yaml_is_merge_key(entry->key));
        for (const struct pcs_node *other = entry->next; other; other = other->next)
            require(strcmp(entry->key->text, other->key->text) != 0);
    }
}

static void check_number(const char *text)
{
    double number;
    uint64_t count;

    require(pcs_quantity_number(text, &number) || number == strtod(text, NULL));
    require(pcs_quantity_count(text, &count) || (double)count == strtod(text, NULL));
}

/** Visited nodes are marked as overrides. @return their number */
static size_t check_tree(struct pcs_node *node, int level)
{
    size_t n = 1;

    require(!node->is_override && node->place.line > 0 && pcs_text_is_line(node->text));
    require(node->kind == PCS_NODE_SCALAR || level < PCS_YAML_DEPTH_MAX);
    node->is_override = true;
    check_number(node->text);
    if (node->kind == PCS_NODE_MAPPING)
        check_keys(node);
    for (struct pcs_node *child = node->children; child; child = child->next)
        n += check_tree(child, level + 1);
    return n;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct pcs_document document = {};
    struct pcs_error error = {.text = ""};
    char *text = strndup((const char *)data, size);

    require(text != NULL);
    struct pcs_node *root = pcs_document_parse(&document, "text", text, &error);
    if (root)
        require(check_tree(root, 0) <= PCS_YAML_BYTES_MAX);
    else
        require((strstr(error.text, "; expected ") || strstr(error.text, "(did you mean ")) &&
                pcs_text_is_line(error.text));
    pcs_document_fini(&document);
    free(text);
    return 0;
}
