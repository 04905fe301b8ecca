/*
 * Single cells: the styles of numbers that are read, and texts that must start no formula.
 */
#include <criterion/criterion.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/csv/cell.h"
#include "sim/base/csv/csv.h"
#include "sim/base/csv/csv_cell.h"

Test(cells, numbers)
{
    static const struct {
        const char *text;
        double value;
    } good[] = {{"0,41", 0.41},         {".5", 0.5},
                {"1,234.5", 1234.5},    {"1.234,5", 1234.5},
                {"1,234,567", 1234567}, {"1 234", 1234},
                {"1'234.5", 1234.5},    {"4,1E-1", 0.41},
                {"412 ms", 412},        {"0.30000000000000004", 0.1 + 0.2}};
    static const char *const bad[] = {"",      ".",     "1,23,4", "1.234.5",    "0x10",  "inf",
                                      "1e999", "12 34", "3 it/s", "2024-01-02", "12:30", "1e"};
    struct pcs_cell_number number;

    for (size_t i = 0; i < countof(good); i++)
        cr_expect(pcs_cell_read_number(good[i].text, &number) && number.value == good[i].value,
                  "%s", good[i].text);
    for (size_t i = 0; i < countof(bad); i++)
        cr_expect(!pcs_cell_read_number(bad[i], &number), "%s", bad[i]);
}

Test(cells, long_numbers_are_rounded_as_by_strtod)
{
    uint64_t state = 1;
    int wrong = 0;

    for (int i = 0; i < 100000; i++) {
        struct pcs_cell_number number;
        char text[32];
        state = state * 6364136223846793005U + 1442695040888963407U;
        snprintf(text, sizeof text, "%d.%0*llu", i % 3, 17, (unsigned long long)(state >> 8));
        wrong += !pcs_cell_read_number(text, &number) || number.value != strtod(text, NULL);
    }
    cr_expect_eq(wrong, 0);
}

Test(cells, texts_start_no_formula_and_are_read_back)
{
    static const char *const cases[][2] = {{"=1+1.csv", "'=1+1.csv\n"},
                                           {"@x", "'@x\n"},
                                           {"-1+2", "'-1+2\n"},
                                           {"-1.5", "-1.5\n"},
                                           {"'=a", "''=a\n"},
                                           {"'a", "'a\n"},
                                           {"+a,\"b\"", "\"'+a,\"\"b\"\"\"\n"},
                                           {"\t=a", "\"'\t=a\"\n"},
                                           {"a;=b", "\"a;=b\"\n"},
                                           {"#a", "\"#a\"\n"}};

    for (size_t i = 0; i < countof(cases); i++) {
        char line[64] = "";
        FILE *file = fmemopen(line, sizeof line, "w+");
        struct pcs_csv_reader reader;
        struct pcs_error error;
        pcs_csv_cell_write(cases[i][0], file);
        fputc('\n', file);
        cr_assert_eq(fseek(file, 0, SEEK_SET), 0);
        cr_expect_str_eq(line, cases[i][1]);
        pcs_csv_reader_init(&reader, file, "cell", NULL, 0, &error);
        cr_assert_eq(pcs_csv_reader_line(&reader), 1);
        cr_expect_str_eq(pcs_csv_cell_text(reader.fields[0]), cases[i][0]);
        pcs_csv_reader_fini(&reader);
        fclose(file);
    }
}
