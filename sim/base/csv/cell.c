#include "sim/base/csv/cell.h"

#include <float.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define DIGITS "0123456789"
#define EXACT_DIGITS 15
#define WORD_DIGITS 19
#define LENGTH_MAX 400

/* @param list  of texts that each end with | */
static bool is_listed(const char *text, size_t length, const char *list)
{
    for (const char *end; (end = strchr(list, '|')) != NULL; list = end + 1) {
        if ((size_t)(end - list) == length && strncasecmp(text, list, length) == 0)
            return true;
    }
    return false;
}

bool pcs_cell_read_unit(const char *text, int *exponent)
{
    static const char *const names[] = {
        "s|sec|secs|second|seconds|", "ms|msec|msecs|millis|millisecond|milliseconds|",
        "us|usec|usecs|\xc2\xb5s|\xb5s|\xce\xbcs|micros|microsecond|microseconds|",
        "ns|nsec|nsecs|nanos|nanosecond|nanoseconds|"};

    for (int i = 0; i < 4; i++) {
        if (is_listed(text, strlen(text), names[i])) {
            *exponent = -3 * i;
            return true;
        }
    }
    return false;
}

bool pcs_cell_is_missing(const char *text)
{
    return is_listed(text, strlen(text), "|nan|na|n/a|<na>|null|none|-|--|");
}

bool pcs_cell_is_summary(const char *text)
{
    return is_listed(
        text, strcspn(text, ":"),
        "total|totals|grand total|total params|total "
        "parameters|subtotal|sum|all|overall|mean|average|avg|median|min|max|std|stddev|count|");
}

bool pcs_cell_is_error(const char *text)
{
    const size_t length = *text == '#' ? 1 + strspn(text + 1, "ABCDEFGHIJKLMNOPQRSTUVWXYZ/0") : 0;

    return length > 3 &&
           (text[length] == '!' || text[length] == '?' || strncmp(text, "#N/A", 4) == 0);
}

bool pcs_cell_is_ambiguous(uint64_t digits, int decimals)
{
    return decimals == 3 && digits >= 1000 && digits < 1000000;
}

static const double powers[] = {1,    1e1,  1e2,  1e3,  1e4,  1e5,  1e6,  1e7,  1e8,  1e9,
                                1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17, 1e18, 1e19};

double pcs_cell_value(uint64_t digits, int decimals)
{
    return (double)digits / powers[decimals];
}

static bool is_digit(char c)
{
    return c >= '0' && c <= '9';
}

/* @return the bytes of a space, a no-break space or a narrow one; otherwise 0 */
static size_t space_length(const char *text)
{
    if (strncmp(text, "\xe2\x80\xaf", 3) == 0 || strncmp(text, "\xe2\x80\x89", 3) == 0)
        return 3;
    return strncmp(text, "\xc2\xa0", 2) == 0 ? 2 : *text == ' ';
}

/* @param text  follows the first one to three digits of a number
 * @return the end of the groups of thousands, or @p text if there are none for certain */
static const char *skip_groups(const char *text)
{
    const bool may_be_decimal = *text == '.' || *text == ',';
    const size_t length = may_be_decimal || *text == '\'' || *text == '_' ? 1 : space_length(text);
    const char *end = text;

    while (length > 0 && strncmp(end, text, length) == 0 && strspn(end + length, DIGITS) == 3)
        end += length + 3;
    if (*end == *text && may_be_decimal)
        return text;
    return may_be_decimal && end == text + 4 && *end != '.' && *end != ',' ? text : end;
}

/* @return the end of the digits and marks */
static const char *find_marks(const char *start, struct pcs_cell_number *number)
{
    const char *end = start;

    while (is_digit(*end))
        end++;
    if (*end && end > start && end - start <= 3 && *start != '0' && skip_groups(end) > end) {
        number->thousands_mark = *end;
        end = skip_groups(end);
    }
    if (*end == '.' || (*end == ',' && end > start && is_digit(end[1]))) {
        number->decimal_mark = *end++;
        for (; is_digit(*end); end++)
            number->decimals++;
    }
    return end;
}

static const char *skip_exponent(const char *text)
{
    if (*text != 'e' && *text != 'E')
        return text;
    const char *digits = text + 1 + (text[1] == '-' || text[1] == '+');
    return is_digit(*digits) ? digits + strspn(digits, DIGITS) : text;
}

static double convert(const char *text, const char *end, const struct pcs_cell_number *number)
{
    char plain[LENGTH_MAX + 1];
    size_t n = 0;

    if (number->decimal_mark != ',' && !number->thousands_mark)
        return strtod(text, NULL);
    for (; text < end; text++) {
        if (*text == number->decimal_mark)
            plain[n++] = '.';
        else if (is_digit(*text) || strchr("+-eE", *text))
            plain[n++] = *text;
    }
    plain[n] = '\0';
    return strtod(plain, NULL);
}

static const char *add_digits(const char *text, uint64_t *digits)
{
    uint64_t value = *digits;

    for (; is_digit(*text); text++)
        value = 10 * value + (uint64_t)(*text - '0');
    *digits = value;
    return text;
}

/* The fast path for digits with at most a decimal point. Python's 17 digits need the precision of a
 * long double; the result is that of strtod() unless it lies almost halfway between two doubles. */
static bool read_simple(const char *text, struct pcs_cell_number *number)
{
    uint64_t digits = 0;
    const char *point = add_digits(text, &digits);
    const char *end = *point == '.' ? add_digits(point + 1, &digits) : point;
    const long n = end - text - (end > point);

    if (*end || n == 0 || n > WORD_DIGITS)
        return false;
    *number = (struct pcs_cell_number){.digits = digits,
                                       .decimals = (int)(n - (point - text)),
                                       .decimal_mark = *point,
                                       .is_plain = n <= EXACT_DIGITS};
    if (number->is_plain) {
        number->value = pcs_cell_value(digits, number->decimals);
        return true;
    }
    const long double value = (long double)digits / powers[number->decimals];
    number->value = (double)(value * (1 - 4 * LDBL_EPSILON));
    return number->value == (double)(value * (1 + 4 * LDBL_EPSILON));
}

static bool read_styled(const char *text, struct pcs_cell_number *number)
{
    const char *start = text + (*text == '-' || *text == '+');
    int digits_n = 0;

    *number = (struct pcs_cell_number){};
    const char *exponent = find_marks(start, number), *end = skip_exponent(exponent);
    for (const char *c = start; c < exponent; c++) {
        if (is_digit(*c)) {
            number->digits = 10 * number->digits + (uint64_t)(*c - '0');
            digits_n++;
        }
    }
    number->has_unit = *end != '\0';
    if (digits_n == 0 || end - text > LENGTH_MAX ||
        (number->has_unit && !pcs_cell_read_unit(end + space_length(end), &number->unit)))
        return false;
    number->is_plain = *text != '-' && end == exponent && digits_n <= EXACT_DIGITS;
    number->value = number->is_plain ? pcs_cell_value(number->digits, number->decimals)
                                     : convert(text, end, number);
    return isfinite(number->value);
}

bool pcs_cell_read_number(const char *text, struct pcs_cell_number *number)
{
    return read_simple(text, number) || read_styled(text, number);
}
