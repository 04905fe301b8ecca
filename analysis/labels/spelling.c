#include "analysis/labels/spelling.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/system/path.h"
#include "sim/base/text/quantity.h"
#include "sim/base/yaml/yaml.h"
#include "sim/scenario/keys/key.h"

/* ---- keys ------------------------------------------------------------------------------------ */

/* As with --by, the keys of `collective` may stand without their section. */
bool pcs_key_holds_quantity(const char *path)
{
    const struct pcs_key *key = pcs_key_containing(path);

    key = key ? key : pcs_key_containing(pcs_path("collective.%s", path).text);
    if (!key || fnmatch("*.file", path, 0) == 0)
        return false;
    return key->type->number || key->type == &pcs_key_bytes || key->type == &pcs_key_amount ||
           key->type == &pcs_key_times || key->type->tree == PCS_NODE_MAPPING;
}

/** @return whether a member that is no quantity has the word */
static bool is_in_text(const char *word, const char *key, const struct pcs_node *node)
{
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string path = {};
    bool found = strstr(node->text, word) && !pcs_key_holds_quantity(key);

    for (const struct pcs_node *child = node->children; child && !found; child = child->next) {
        pcs_string_set(&path, "%s%s%s", key, child->key ? "." : "",
                       child->key ? child->key->text : "");
        found = is_in_text(word, pcs_string_text(&path), child);
    }
    return found;
}

/** A swept mapping or list can hold both quantities and text. */
static bool is_text(const char *word, struct pcs_labelled_value of)
{
    [[gnu::cleanup(pcs_document_fini)]] struct pcs_document document = {};
    struct pcs_error ignored;
    const struct pcs_node *root =
        strchr("{[", *of.value) ? pcs_document_parse(&document, of.key, of.value, &ignored) : NULL;
    const bool found = root ? is_in_text(word, of.key, root) : !pcs_key_holds_quantity(of.key);

    return found;
}

/* ---- quantities ------------------------------------------------------------------------------ */

/** A list of units descends, and ends with one that has no name. */
struct unit {
    double size;
    const char *name;
};

static const struct unit times[] = {{1, "s"},     {1e-3, "ms"},  {1e-6, "us"},
                                    {1e-9, "ns"}, {1e-12, "ps"}, {0, NULL}};
static const struct unit decimal_rates[] = {{1e12, "TBps"}, {1e9, "GBps"}, {1e6, "MBps"},
                                            {1e3, "KBps"},  {1, "Bps"},    {0, NULL}};
static const struct unit binary_rates[] = {
    {0x1p40, "TiBps"}, {0x1p30, "GiBps"}, {0x1p20, "MiBps"}, {0, NULL}};

/* Fifteen digits drop the rounding error of a stored share, or of a change of unit. */
static struct pcs_number_text with_unit(double number, const char *unit)
{
    struct pcs_number_text out;

    snprintf(out.text, sizeof out.text, "%.15g%s", number, unit);
    return out;
}

static struct pcs_number_text scaled(double number, const struct unit *unit)
{
    while (unit[1].name && number > 0 && number < unit->size)
        unit++;
    return with_unit(number / unit->size, unit->name);
}

/** @return whether a word is a number with this unit, exactly as a scenario would store it */
static bool is_stored(const char *word, const char *unit)
{
    const struct pcs_number_text number = pcs_quantity_print(strtod(word, NULL));
    const size_t length = strlen(number.text);

    return strncmp(word, number.text, length) == 0 && strcmp(word + length, unit) == 0;
}

/** @return how a user would write the word if it is a quantity; "" if it is good as it is */
static struct pcs_number_text respell(const char *word, bool has_small_times)
{
    const bool has_exponent = fnmatch("*e[+-][0-9][0-9]*", word, 0) == 0;
    double number;

    if (has_exponent && !pcs_quantity_number(word, &number))
        return with_unit(number, "");
    if (!pcs_quantity_part(word, &number) && (has_exponent || is_stored(word, "%")))
        return with_unit(strtod(word, NULL), "%");
    if (!pcs_quantity_seconds(word, &number) &&
        (has_exponent || (has_small_times && is_stored(word, "s"))))
        return scaled(number, times);
    if (pcs_quantity_rate(word, &number) || !(has_exponent || is_stored(word, "Bps")))
        return (struct pcs_number_text){""};
    const struct pcs_number_text decimal = scaled(number, decimal_rates);
    const struct pcs_number_text binary = scaled(number, binary_rates);
    return strlen(binary.text) < strlen(decimal.text) ? binary : decimal;
}

bool pcs_label_has_small_time(const char *text)
{
    return fnmatch("*e-[0-9][0-9]s*", text, 0) == 0;
}

/* The times of a link have several numbers, as in "2e-06s + 2.5e+10Bps". */
void pcs_label_add_value(struct pcs_string *label, const char *text, struct pcs_labelled_value of)
{
    static const char marks[] = "{}[], ";
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string word = {};

    for (size_t length; *text; text += length) {
        length = strchr(marks, *text) ? 1 : strcspn(text, marks);
        pcs_string_set(&word, "%.*s", (int)length, text);
        const struct pcs_number_text plain = respell(pcs_string_text(&word), of.has_small_times);
        const bool stays = !*plain.text || is_text(pcs_string_text(&word), of);
        pcs_string_add(label, "%s", stays ? pcs_string_text(&word) : plain.text);
    }
}
