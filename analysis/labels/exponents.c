#include "analysis/labels/exponents.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "sim/base/text/quantity.h"

struct unit {
    double size;
    const char *name;
};

enum { UNITS_N = 5 };

static const struct unit time_units[UNITS_N] = {
    {1, "s"}, {1e-3, "ms"}, {1e-6, "us"}, {1e-9, "ns"}, {1e-12, "ps"}};
static const struct unit rate_units[UNITS_N] = {
    {1e12, "TBps"}, {1e9, "GBps"}, {1e6, "MBps"}, {1e3, "KBps"}, {1, "Bps"}};

static void add_scaled(struct pcs_string *label, double number, const struct unit *units)
{
    int i = 0;

    while (i + 1 < UNITS_N && number < units[i].size)
        i++;
    pcs_string_add(label, "%.15g%s", number / units[i].size, units[i].name);
}

/** @return false if the word is no quantity with an exponent, and nothing was added */
static bool add_quantity(struct pcs_string *label, const char *word)
{
    double number;

    if (fnmatch("*e[+-][0-9][0-9]*", word, 0) != 0)
        return false;
    if (!pcs_quantity_number(word, &number))
        pcs_string_add(label, "%.15g", number);
    else if (!pcs_quantity_part(word, &number))
        pcs_string_add(label, "%.15g%%", 100 * number);
    else if (!pcs_quantity_seconds(word, &number))
        add_scaled(label, number, time_units);
    else if (!pcs_quantity_rate(word, &number))
        add_scaled(label, number, rate_units);
    else
        return false;
    return true;
}

/* The times of a link have several numbers, as in "2e-06s + 2.5e+10Bps". */
void pcs_label_add_value(struct pcs_string *label, const char *value)
{
    static const char marks[] = "{}[], ";
    char word[sizeof(struct pcs_number_text) + sizeof "Bps"];

    while (*value) {
        const size_t length = strchr(marks, *value) ? 1 : strcspn(value, marks);
        snprintf(word, sizeof word, "%.*s", (int)length, value);
        if (length >= sizeof word || !add_quantity(label, word))
            pcs_string_add_bytes(label, value, length);
        value += length;
    }
}
