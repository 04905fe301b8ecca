#include "platforms/simgrid/simgrid_options.h"

#include <ctype.h>
#include <fnmatch.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include "platforms/simgrid/xml.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/growing_string.h"
#include "sim/base/text/smpi_line.h"

/** @return the value of @p option if it has this name, and otherwise NULL */
static const char *value_if_named(const char *option, const char *name)
{
    const size_t length = strlen(name);

    return strncmp(option, name, length) == 0 && option[length] == ':' ? option + length + 1 : NULL;
}

const char *pcs_simgrid_options_find(const struct pcs_words *options, const char *name)
{
    const char *value = NULL;

    for (int i = 0; i < options->items_n && !value; i++)
        value = value_if_named(options->items[i], name);
    return value;
}

static int compare_names(const char *a, const char *b)
{
    return strncmp(a, b, strcspn(a, ":") + 1);
}

/* Each value of these two options adds to the earlier ones. */
static bool replaces(const char *later, const char *earlier)
{
    if (value_if_named(later, "plugin") || value_if_named(later, "path"))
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
    for (size_t length; (length = pcs_smpi_option_next(&text)) > 0; text += length) {
        if (!isalpha((unsigned char)*text) || !memchr(text, ':', length))
            return false;
        pcs_words_add(options, "%.*s", (int)length, text);
        move_last_into_place(options);
    }
    return true;
}

char *pcs_simgrid_options_join(const struct pcs_words *options)
{
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string text = {};

    for (int i = 0; i < options->items_n; i++)
        pcs_string_add(&text, "%s%s", i ? " " : "", options->items[i]);
    return pcs_text_copy(pcs_string_text(&text));
}

/* ---- options that change times --------------------------------------------------------------- */

/* An option that is not listed here counts as one that changes times. */
static bool is_exempt(const char *option)
{
    static const char *const patterns[] = {
        /* Results and recordings have the ranks and their hosts under other keys. */
        "smpi/np:*", "smpi/hostfile:*",
        /* These concern the process that simulates. */
        "contexts/*", "smpi/privatization:*", "smpi/privatize-libs:*", "smpi/shared-malloc*",
        "smpi/tmpdir:*", "smpi/keep-temps:*", "debug/clean-atexit:*",
        /* These only observe. */
        "tracing:*", "tracing/*", "smpi/trace-call-*", "smpi/display-*", "smpi/list-leaks:*",
        "smpi/map:*", "smpi/pedantic:*", "debug/verbose-exit:*", "exception/cutpath:*"};

    for (size_t i = 0; i < countof(patterns); i++) {
        if (fnmatch(patterns[i], option, 0) == 0)
            return true;
    }
    return false;
}

static bool read_number(const char *text, double *number)
{
    static const char *const truths[] = {"no", "yes", "off", "on", "false", "true"};
    char *end;

    for (size_t i = 0; i < countof(truths); i++) {
        if (strcmp(text, truths[i]) == 0) {
            *number = (double)(i % 2);
            return true;
        }
    }
    *number = strtod(text, &end);
    return end != text && !*end;
}

static bool is_same_value(const char *a, const char *b)
{
    double first, second;

    return strcmp(a, b) == 0 ||
           (read_number(a, &first) && read_number(b, &second) && first == second);
}

/** @return whether the option has the value that would be in force without it */
static bool is_redundant(const char *option, const struct pcs_words *config)
{
    /* smpirun always gives these, so they override the platform. SimGrid 3.33 renamed the second.
     */
    static const char *const of_smpirun[] = {"network/model:SMPI", "surf/precision:1e-9",
                                             "precision/timing:1e-9"};
    const size_t start = strcspn(option, ":") + 1;
    const char *usual = NULL;

    for (size_t i = 0; i < countof(of_smpirun) && !usual; i++)
        usual = strncmp(option, of_smpirun[i], start) == 0 ? of_smpirun[i] : NULL;
    for (int i = 0; i < config->items_n && !usual; i++)
        usual = strncmp(option, config->items[i], start) == 0 ? config->items[i] : NULL;
    return usual && is_same_value(option + start, usual + start);
}

char *pcs_simgrid_options_join_effective(const struct pcs_words *options,
                                         const struct pcs_words *config)
{
    [[gnu::cleanup(pcs_words_fini)]] struct pcs_words effective = {};

    for (int i = 0; i < options->items_n; i++) {
        if (!is_exempt(options->items[i]) && !is_redundant(options->items[i], config))
            pcs_words_add(&effective, "%s", options->items[i]);
    }
    return pcs_simgrid_options_join(&effective);
}

char *pcs_simgrid_options_join_stored(const struct pcs_words *options,
                                      const struct pcs_words *config)
{
    [[gnu::cleanup(pcs_words_fini)]] struct pcs_words others = {};

    for (int i = 0; i < options->items_n; i++) {
        if (!value_if_named(options->items[i], "smpi/simulate-computation") &&
            !value_if_named(options->items[i], "smpi/allreduce"))
            pcs_words_add(&others, "%s", options->items[i]);
    }
    return pcs_simgrid_options_join_effective(&others, config);
}

/* ---- the settings of a platform file --------------------------------------------------------- */

static int add_setting(void *config, const struct pcs_xml_element *element)
{
    if (strcmp(element->name, "prop") == 0 && strcmp(element->parent, "config") == 0)
        pcs_words_add(config, "%s:%s", pcs_xml_value(element, "id"),
                      pcs_xml_value(element, "value"));
    return 0;
}

int pcs_simgrid_options_read(const char *path, struct pcs_words *config, struct pcs_error *error)
{
    return pcs_xml_walk(path, add_setting, config, error);
}
