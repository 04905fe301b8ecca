/*
 * Numbers in traces: the shortest text that reads back to the same bits.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>
#include <float.h>
#include <inttypes.h>
#include <limits.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/number.h"
#include "analysis/rows.h"
#include "tests/analysis/trace_text.h"

/** The definition: the shortest of the three that reads back. */
static void reference(char *text, double value)
{
    for (int digits = 15; digits <= 17; digits++) {
        snprintf(text, PCS_NUMBER_SIZE, "%.*g", digits, value);
        if (strtod(text, NULL) == value)
            return;
    }
}

static void check_number(double value)
{
    char expected[PCS_NUMBER_SIZE], found[PCS_NUMBER_SIZE];

    reference(expected, value);
    int length = pcs_number_write(found, value);
    if (strcmp(found, expected) != 0 || (size_t)length != strlen(found))
        cr_assert(eq(str, found, expected), "%a, length %d", value, length);
    double back = strtod(found, NULL);
    if (memcmp(&back, &value, sizeof value) != 0)
        cr_fatal("%a was written as %s", value, found);
}

static double from_bits(uint64_t bits)
{
    double value;

    memcpy(&value, &bits, sizeof value);
    return value;
}

Test(trace, every_double_is_short_and_reads_back)
{
    uint64_t state = 1;

    for (int i = 0; i < 50000; i++) {
        double value = from_bits(next_bits(&state));

        if (isfinite(value))
            check_number(value);
    }
}

Test(trace, usual_doubles_are_short_and_read_back)
{
    uint64_t state = 2;

    for (int i = 0; i < 50000; i++) {
        uint64_t mantissa = next_bits(&state) >> 12;
        uint64_t exponent = 1023 - 60 + next_bits(&state) % 120; /* 2^-60 .. 2^59 */

        check_number(from_bits(exponent << 52 | mantissa));
        check_number(from_bits(exponent << 52 | (mantissa >> 40) << 40)); /* few bits */
        check_number((double)(mantissa % 1000000) / 1e6);                 /* few digits */
        check_number((double)(mantissa % 1000000) * 1e-9);                /* nearly so */
    }
}

/* The exact values have 16 to 19 digits and end in 5, so two short texts can be equally close. */
Test(trace, ties_are_rounded_as_by_printf)
{
    uint64_t state = 3;

    for (int i = 0; i < 20000; i++) {
        const int places = 1 + i % 21;
        const uint64_t bound = (uint64_t)(pow(10, 16 + i % 4) / pow(5, places));

        check_number(ldexp((double)((next_bits(&state) >> 11) % bound | 1), -places));
    }
}

Test(trace, wide_rows_are_written_as_by_printf)
{
    enum { WIDTH = 40 };
    uint64_t state = 4;

    for (int row = 0; row < 200; row++) {
        struct pcs_column columns[WIDTH + 1] = {{.name = NULL}};
        union {
            int64_t whole;
            double real;
            const char *text;
        } cells[WIDTH];
        struct text expected, found;

        text_open(&expected);
        text_open(&found);
        for (size_t i = 0; i < WIDTH; i++) {
            const uint64_t choice = next_bits(&state) >> 57, bits = next_bits(&state);
            char cell[PCS_NUMBER_SIZE] = "word";

            columns[i] = (struct pcs_column){.name = "x", .offset = i * sizeof *cells};
            if (choice < 64) {
                columns[i].type = PCS_COLUMN_ROUND;
                cells[i].whole = (int64_t)bits >> choice;
                snprintf(cell, sizeof cell, "%" PRId64, cells[i].whole);
            } else if (choice < 124 && !isnan(from_bits(bits))) {
                columns[i].type = PCS_COLUMN_LOSS;
                cells[i].real = from_bits(bits);
                reference(cell, cells[i].real);
            } else {
                columns[i].type = PCS_COLUMN_TEXT;
                cells[i].text = "word";
            }
            fprintf(expected.out, "%s%c", cell, i + 1 < WIDTH ? ',' : '\n');
        }
        cr_assert(eq(int, pcs_rows_write(columns, cells, found.out), 0));
        cr_assert(eq(str, text_close(&found), text_close(&expected)));
        free(found.bytes);
        free(expected.bytes);
    }
}

Test(trace, edges_of_doubles_read_back)
{
    for (int e = -1074; e <= 1023; e++) {
        double power = ldexp(1, e);

        check_number(power);
        check_number(nextafter(power, 0));
        check_number(nextafter(power, INFINITY));
    }
    for (int e = -30; e <= 30; e++) {
        double power = pow(10, e);

        check_number(power);
        check_number(nextafter(power, 0));
        check_number(nextafter(power, INFINITY));
        check_number(-power);
    }
    check_number(0.0);
    check_number(-0.0);
    check_number(1.7976931348623157e308);
    check_number(INFINITY);
}

Test(trace, numbers_to_the_letter)
{
    static const struct {
        double value;
        const char *text;
    } cases[] = {
        {0, "0"},
        {1, "1"},
        {0.001, "0.001"},
        {0.0001, "0.0001"},
        {0.00001, "1e-05"},
        {123456789, "123456789"},
        {1e14, "100000000000000"},
        {1e15, "1e+15"},
        {0.1 + 0.2, "0.30000000000000004"},
        {1.0 / 3, "0.3333333333333333"},
        {5e-324, "4.94065645841247e-324"},
    };

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char text[PCS_NUMBER_SIZE];

        pcs_number_write(text, cases[i].value);
        cr_expect(eq(str, text, (char *)cases[i].text));
    }
}
