#include "sim/scenario/sweep_file/layout.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text/memory_stream.h"
#include "sim/scenario/sweep_file/sweep.h"

#define INDENT 2

static bool is_valid_in_brackets(const struct pcs_node *node)
{
    return node->kind == PCS_NODE_SCALAR &&
           (!node->plain || (*node->text && !strpbrk(node->text, ",[]{}:?")));
}

static bool fits_one_line(const struct pcs_node *node)
{
    for (const struct pcs_node *child = node->children; child; child = child->next) {
        if (!is_valid_in_brackets(child) || (child->key && !is_valid_in_brackets(child->key)))
            return false;
    }
    return true;
}

static int print_inline(const char *before, const struct pcs_node *node, char after, FILE *out)
{
    char *text = pcs_sweep_value_yaml(node);

    if (!text)
        return -1;
    fprintf(out, "%s%s%c", before, *text ? text : "~", after);
    free(text);
    return 0;
}

/** The first line has been indented already. */
static int print_block(const struct pcs_node *parent, int indent, FILE *out)
{
    for (const struct pcs_node *node = parent->children; node; node = node->next) {
        fprintf(out, "%*s%s", node == parent->children ? 0 : indent, "", node->key ? "" : "-");
        if (node->key && print_inline("", node->key, ':', out) < 0)
            return -1;
        if (!node->children || (indent > 0 && fits_one_line(node))) {
            if (print_inline(" ", node, '\n', out) < 0)
                return -1;
            continue;
        }
        if (node->key)
            fprintf(out, "\n%*s", indent + INDENT, "");
        else
            fputc(' ', out);
        if (print_block(node, indent + INDENT, out) < 0)
            return -1;
    }
    return 0;
}

char *pcs_sweep_layout(const struct pcs_node *root)
{
    char *text = NULL;
    size_t length;
    FILE *out = pcs_memory_stream_open(&text, &length);
    const int rc = out ? print_block(root, 0, out) : -1;

    if (out && fclose(out) == 0 && rc == 0)
        return text;
    free(text);
    return NULL;
}
