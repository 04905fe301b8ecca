#include "sim/scenario/simgrid_options.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/growing_string.h"
#include "sim/scenario/key.h"

#define SEPARATORS " \t\n,"

const char *pcs_simgrid_option_value(const char *option, const char *name)
{
    const size_t length = strlen(name);

    return strncmp(option, name, length) == 0 && option[length] == ':' ? option + length + 1 : NULL;
}

const char *pcs_simgrid_options_find(const struct pcs_words *options, const char *name)
{
    const char *value = NULL;

    for (int i = 0; i < options->items_n && !value; i++)
        value = pcs_simgrid_option_value(options->items[i], name);
    return value;
}

static int compare_names(const char *a, const char *b)
{
    return strncmp(a, b, strcspn(a, ":") + 1);
}

/* Each value of these two options adds to the earlier ones. */
static bool replaces(const char *later, const char *earlier)
{
    if (pcs_simgrid_option_value(later, "plugin") || pcs_simgrid_option_value(later, "path"))
        return strcmp(later, earlier) == 0;
    return compare_names(later, earlier) == 0;
}

static void move_last_into_place(struct pcs_words *options)
{
    char **items = options->items;
    int at = options->items_n - 1;
    char *added = items[at];

    for (int i = 0; i < at; i++) {
        if (replaces(added, items[i])) {
            free(items[i]);
            items[i] = added;
            items[--options->items_n] = NULL;
            return;
        }
    }
    for (; at > 0 && compare_names(items[at - 1], added) > 0; at--)
        items[at] = items[at - 1];
    items[at] = added;
}

bool pcs_simgrid_options_add(struct pcs_words *options, const char *text)
{
    for (text += strspn(text, SEPARATORS); *text; text += strspn(text, SEPARATORS)) {
        const size_t length = strcspn(text, SEPARATORS);
        if (!isalpha((unsigned char)*text) || !memchr(text, ':', length))
            return false;
        pcs_words_add(options, "%.*s", (int)length, text);
        if (!options->failed)
            move_last_into_place(options);
        text += length;
    }
    return true;
}

char *pcs_simgrid_options_join(const struct pcs_words *options)
{
    struct pcs_string text = {0};

    for (int i = 0; i < options->items_n; i++)
        pcs_string_add(&text, "%s%s", i ? " " : "", options->items[i]);
    char *joined = options->failed || text.failed ? NULL : strdup(pcs_string_text(&text));
    pcs_string_fini(&text);
    return joined;
}

/* ---- the type of the key ------------------------------------------------------------------ */

static const char *store(const struct pcs_words *options, struct pcs_place place,
                         struct pcs_simgrid_options *field)
{
    struct pcs_error origin;

    pcs_error_at(&origin, place, PCS_SIMGRID_OPTIONS_KEY);
    field->origin = strdup(origin.text);
    field->text = pcs_simgrid_options_join(options);
    if (!field->origin || !field->text)
        return "out of memory";
    return pcs_text_is_line(field->text) ? NULL : "has a control character";
}

static const char *read_options(const struct pcs_node *node, void *field)
{
    struct pcs_words options = {0};
    const char *wrong = NULL;

    if (!pcs_simgrid_options_add(&options, node->text))
        wrong = "not of the form NAME:VALUE";
    else if (options.items_n > 0 || options.failed)
        wrong = store(&options, node->place, field);
    pcs_words_fini(&options);
    return wrong;
}

static void print_options(const void *field, FILE *out)
{
    const struct pcs_simgrid_options *options = field;

    pcs_yaml_print_quoted(options->text ? options->text : "", out);
}

const struct pcs_key_type pcs_key_simgrid_options = {
    .allowed = "options without --cfg=, such as \"network/model:CM02 smpi/bw-factor:0:0.5\"",
    .read = read_options,
    .print = print_options};
