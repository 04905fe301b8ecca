/*
 * Reads the fields of a CSV file as numbers. A number fills its whole field, in plain notation.
 */
#define _GNU_SOURCE /* strcasestr() */
#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/csv/csv.h"
#include "sim/base/text/decimal.h"

/** A whole number without its sign; too large ones are UINT64_MAX. @return 0, or -1 */
static int read_digits(const struct pcs_csv_reader *reader, int column, uint64_t *value)
{
    const char *text = pcs_csv_reader_field(reader, column);
    char *end;

    text += *text == '-';
    *value = strtoull(text, &end, 10);
    if (reader->is_resaved && strcasestr(text, "e+")) { /* as spreadsheets write large numbers */
        const double number = strtod(text, NULL);
        if (number >= 0 && number < 0x1p63 && (double)(uint64_t)number >= number)
            *value = (uint64_t)strtod(text, &end);
    }
    return isdigit((unsigned char)*text) && !*end
               ? 0
               : pcs_csv_reader_refuse(reader, column, "expected a whole number");
}

int pcs_csv_read_unsigned(const struct pcs_csv_reader *reader, int column, uint64_t max,
                          uint64_t *value)
{
    uint64_t found = 0;

    if (pcs_decimal_read_whole(pcs_csv_reader_field(reader, column), &found) && found <= max) {
        *value = found;
        return 0;
    }
    errno = 0;
    if (read_digits(reader, column, &found) < 0)
        return -1;
    if (errno || found > max || (found > 0 && *pcs_csv_reader_field(reader, column) == '-'))
        return pcs_csv_reader_refuse(reader, column, "expected 0 to %" PRIu64, max);
    *value = found;
    return 0;
}

int pcs_csv_read_signed(const struct pcs_csv_reader *reader, int column, int64_t min, int64_t max,
                        int64_t *value)
{
    const char *text = pcs_csv_reader_field(reader, column);
    const bool is_negative = *text == '-';
    uint64_t found = 0;

    if (!pcs_decimal_read_whole(text + is_negative, &found) &&
        read_digits(reader, column, &found) < 0)
        return -1;
    *value = is_negative ? -(int64_t)(found & INT64_MAX) : (int64_t)(found & INT64_MAX);
    if (found > INT64_MAX || *value < min || *value > max)
        return pcs_csv_reader_refuse(reader, column, "expected %" PRId64 " to %" PRId64, min, max);
    return 0;
}

/** strtod() alone would also take blanks, hexadecimal digits, "nan" and "infinity". */
static bool is_decimal(const char *text, double *value)
{
    char *end;

    if (pcs_decimal_read(text, value))
        return true;
    *value = strtod(text, &end);
    text += *text == '-' || *text == '+';
    return (isdigit((unsigned char)*text) || *text == '.') && tolower(text[1]) != 'x' && !*end;
}

const char *pcs_csv_parse_number(const char *text, double *value)
{
    if (!is_decimal(text, value))
        return "expected a number";
    if (*value < 0)
        return "expected a number that is not negative";
    return isinf(*value) ? "expected a smaller number" : NULL;
}

int pcs_csv_read_number(const struct pcs_csv_reader *reader, int column, double *value)
{
    const char *expected = pcs_csv_parse_number(pcs_csv_reader_field(reader, column), value);

    return expected ? pcs_csv_reader_refuse(reader, column, "%s", expected) : 0;
}

int pcs_csv_read_any_number(const struct pcs_csv_reader *reader, int column, double *value)
{
    const char *text = pcs_csv_reader_field(reader, column);

    if (is_decimal(text, value) || strcmp(text, "inf") == 0 || strcmp(text, "-inf") == 0)
        return 0;
    return pcs_csv_reader_refuse(reader, column, "expected a number");
}
