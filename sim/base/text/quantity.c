/*
 * Numbers with units.
 *
 * A unit's power of ten goes into the decimal exponent before the text becomes a double, so the
 * result is rounded once: multiplying 0.1 by 1e-3 would not give the double nearest to 1e-4.
 */
#include "sim/base/text/quantity.h"

#include <errno.h>
#include <float.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define DIGITS "0123456789"
#define LENGTH_MAX 100

struct unit {
    const char *name; /* NULL ends a table */
    int exponent;     /* power of ten */
    double factor;    /* on top of it, a power of two: exact */
};

static const struct unit no_units[] = {{"", 0, 1}, {NULL, 0, 0}};

static const struct unit part_units[] = {{"", 0, 1}, {"%", -2, 1}, {NULL, 0, 0}};

static const struct unit byte_units[] = {
    {"", 0, 1},         {"B", 0, 1},        {"KB", 3, 1},       {"kB", 3, 1},
    {"MB", 6, 1},       {"GB", 9, 1},       {"TB", 12, 1},      {"KiB", 0, 0x1p10},
    {"MiB", 0, 0x1p20}, {"GiB", 0, 0x1p30}, {"TiB", 0, 0x1p40}, {NULL, 0, 0},
};

static const struct unit time_units[] = {
    {"ps", -12, 1}, {"ns", -9, 1}, {"us", -6, 1}, {"ms", -3, 1}, {"s", 0, 1}, {NULL, 0, 0},
};

static const struct unit rate_units[] = {
    {"Bps", 0, 1},        {"KBps", 3, 1},      {"kBps", 3, 1},       {"MBps", 6, 1},
    {"GBps", 9, 1},       {"TBps", 12, 1},     {"KiBps", 0, 0x1p10}, {"MiBps", 0, 0x1p20},
    {"GiBps", 0, 0x1p30}, {"bps", 0, 0x1p-3},  {"Kbps", 3, 0x1p-3},  {"kbps", 3, 0x1p-3},
    {"Mbps", 6, 0x1p-3},  {"Gbps", 9, 0x1p-3}, {"Tbps", 12, 0x1p-3}, {NULL, 0, 0},
};

static bool starts_number(const char *text)
{
    return strspn(text + (*text == '.'), DIGITS) > 0;
}

static const char *skip_plus(const char *text)
{
    return text + (*text == '+' && starts_number(text + 1));
}

/* strtod() and strtoull() take more than we do. */
static const char *check_start(const char *text)
{
    if (!starts_number(text))
        return text[0] == '-' && starts_number(text + 1) ? "negative" : "not a number";
    return text[0] == '0' && strspn(text + 1, DIGITS "xX") > 0 ? "a leading zero" : NULL;
}

static const char *read_number(const char *text, const struct unit *unit, double max,
                               double *result)
{
    text = skip_plus(text);
    const char *wrong = check_start(text);
    char scaled[LENGTH_MAX + 32], *end;

    if (wrong)
        return wrong;
    double value = strtod(text, &end);
    const char *name = end + strspn(end, " ");
    while (unit->name && strcmp(unit->name, name) != 0)
        unit++;
    if (!unit->name && (*name || value > 0))
        return *name ? "unknown unit" : "no unit";
    if (end - text > LENGTH_MAX)
        return "too many digits";
    if (value > 0 && value <= DBL_MAX && unit->name) {
        /* "12.5e3 ms" is 12.5 with the exponent 3 - 3. */
        const int digits = (int)strspn(text, DIGITS ".");
        const long exponent = text + digits < end ? strtol(text + digits + 1, NULL, 10) : 0;
        snprintf(scaled, sizeof scaled, "%.*se%ld", digits, text, exponent + unit->exponent);
        value = strtod(scaled, NULL) * unit->factor;
    }
    if (value > max)
        return "too large";
    if (!(value > 0) && strspn(text + strspn(text, "0."), DIGITS) > 0)
        return "too small";
    *result = value;
    return NULL;
}

const char *pcs_quantity_count(const char *text, uint64_t *count)
{
    text = skip_plus(text);
    const char *wrong = check_start(text), *end = text + strspn(text, DIGITS);

    if (*end == '.')
        end += 1 + strspn(end + 1, "0");
    if (wrong || *end)
        return wrong ? wrong : "not a whole number";
    const int pending = errno; /* A writer may not yet have reported an earlier failure. */
    errno = 0;
    const uint64_t value = strtoull(text, NULL, 10);
    const bool is_too_large = errno == ERANGE;
    errno = pending;
    if (is_too_large)
        return "too large";
    *count = value;
    return NULL;
}

const char *pcs_quantity_range(const char *text, uint64_t *first, uint64_t *end)
{
    const size_t length = strcspn(text, "-");
    char low_text[24];
    uint64_t low, high;

    snprintf(low_text, sizeof low_text, "%.*s", (int)length, text);
    const char *wrong = pcs_quantity_count(low_text, &low);
    if (!wrong && length >= sizeof low_text)
        wrong = "too many digits";
    if (!wrong)
        wrong = pcs_quantity_count(text[length] ? text + length + 1 : text, &high);
    if (wrong || high < low || high > UINT32_MAX)
        return wrong ? wrong : high < low ? "the last is before the first" : "too large";
    *first = low;
    *end = high + 1;
    return NULL;
}

const char *pcs_quantity_bytes(const char *text, uint64_t *bytes)
{
    double value;
    const char *wrong = read_number(text, byte_units, PCS_QUANTITY_BYTES_MAX, &value);

    if (wrong || value > floor(value))
        return wrong ? wrong : "not a whole number of bytes";
    *bytes = (uint64_t)value;
    return NULL;
}

const char *pcs_quantity_typed_size(const char *text, struct pcs_typed_size *size)
{
    const struct unit *unit = byte_units;
    char *name;
    double bytes = strtod(text, &name);

    if (name == text || isnan(bytes))
        return "not a number";
    name += strspn(name, " ");
    while (unit->name && strcasecmp(unit->name, name) != 0 && strcasecmp(name, "bytes") != 0)
        unit++;
    if (!unit->name)
        return "unknown unit";
    bytes *= pow(10, unit->exponent) * unit->factor;
    if (bytes < 0 || bytes > PCS_QUANTITY_BYTES_MAX)
        return bytes < 0 ? "negative" : "too large";
    *size =
        (struct pcs_typed_size){.bytes = (uint64_t)round(bytes),
                                .unit = name,
                                .looks_like_bits = strspn(name, "KMGT") > 0 && strchr(name, 'b')};
    return NULL;
}

const char *pcs_quantity_seconds(const char *text, double *seconds)
{
    return read_number(text, time_units, PCS_QUANTITY_MAX, seconds);
}

const char *pcs_quantity_rate(const char *text, double *bytes_per_second)
{
    return read_number(text, rate_units, DBL_MAX, bytes_per_second);
}

const char *pcs_quantity_number(const char *text, double *number)
{
    return read_number(text, no_units, PCS_QUANTITY_MAX, number);
}

const char *pcs_quantity_part(const char *text, double *part)
{
    return read_number(text, part_units, 1, part);
}

struct pcs_number_text pcs_quantity_print(double number)
{
    struct pcs_number_text out;
    int digits = 1;

    do
        snprintf(out.text, sizeof out.text, "%.*g", digits, number);
    while (digits++ < 17 && fabs(strtod(out.text, NULL) - number) > 0);
    return out;
}
