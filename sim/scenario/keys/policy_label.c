/*
 * The value of collective.policy. It is only a text that the policy receives, and never names a
 * program, because opening a scenario must stay harmless.
 */
#include <string.h>

#include "sim/base/text/allocate.h"
#include "sim/scenario/keys/key.h"

#define LENGTH_MAX 200
/* None of these needs an escape in YAML's or JSON's double quotes. */
#define CHARACTERS PCS_NAME_CHARACTERS " =+%:,/"

static const char *read_label(const struct pcs_node *node, void *field)
{
    const char *text = node->text;
    const size_t length = strlen(text);

    if (strcmp(text, "none") == 0)
        return NULL;
    if (length == 0 || length > LENGTH_MAX)
        return length == 0 ? "empty" : "too long";
    if (strchr(".- =+%:,/", text[0])) /* A spreadsheet would take some of these for a formula. */
        return "does not begin with a name";
    if (text[strspn(text, CHARACTERS)])
        return "a character that is not allowed";
    if (pcs_node_joins_items(node))
        return "two items of a list";
    *(char **)field = pcs_text_copy(text);
    return NULL;
}

static void print_label(const void *field, FILE *out)
{
    const char *label = *(char *const *)field;

    fprintf(out, "\"%s\"", label ? label : "none");
}

const struct pcs_key_type pcs_key_policy_label = {
    .allowed = "none, or a name with parameters such as deadline factor=0.3, in up to 200 letters, "
               "digits, blanks and characters of ._-=+%:,/",
    .read = read_label,
    .print = print_label};
