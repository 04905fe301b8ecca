/*
 * Finds the columns of files that have a fixed set of them, such as histograms and layer tables.
 */
#include <ctype.h>

#include "sim/base/csv/missing_columns.h"
#include "sim/base/csv/sheet/sheet.h"
#include "sim/base/text/growing_string.h"

static const char *skip_punctuation(const char *text)
{
    while (*text && !isalnum((unsigned char)*text) && *text != '(' && *text != '[')
        text++;
    return text;
}

/* A remark in brackets may follow the name. */
static bool is_named(const char *text, const char *name)
{
    for (;; text++, name++) {
        text = skip_punctuation(text);
        name = skip_punctuation(name);
        if (!*name || tolower((unsigned char)*text) != *name)
            return !*name && !isalnum((unsigned char)*text);
    }
}

/* @return how many of the names were found, or -1 */
static int find_by_name(const struct pcs_sheet *sheet, const char *const *names, int names_n,
                        int *positions)
{
    int found = 0;

    for (int i = 0; i < names_n; i++) {
        positions[i] = -1;
        for (int column = 0; column < sheet->columns_n; column++) {
            if (!is_named(sheet->columns[column].name, names[i]))
                continue;
            if (positions[i] >= 0)
                return pcs_sheet_refuse_header(sheet, "second column %s, expected one", names[i]);
            positions[i] = column;
            found++;
        }
    }
    return found;
}

static int refuse_width(const struct pcs_sheet *sheet, const char *const *names, int names_n)
{
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string expected = {};

    for (int i = 0; i < names_n; i++)
        pcs_string_add(&expected, "%s%s", pcs_string_separator(&expected, ", "), names[i]);
    pcs_sheet_refuse_at(sheet, sheet->header_line, sheet->header_end,
                        "%d column%s and no header, expected the %d columns %s", sheet->columns_n,
                        sheet->columns_n == 1 ? "" : "s", names_n, pcs_string_text(&expected));
    return -1;
}

int pcs_sheet_find_columns(struct pcs_sheet *sheet, const char *const *names, int names_n,
                           int required_n, unsigned whole, int *positions)
{
    const int found = find_by_name(sheet, names, names_n, positions);
    const bool by_position = !sheet->has_header || (sheet->header_is_comment && found < required_n);
    struct pcs_missing_columns missing = {};

    if (found < 0)
        return -1;
    pcs_sheet_resolve_marks(sheet, 1, 0);
    for (int i = 0; i < names_n; i++) {
        if (by_position)
            positions[i] = i < sheet->columns_n ? i : -1;
        if (positions[i] < 0 && i < required_n)
            pcs_missing_columns_add(&missing, names[i]);
    }
    if (missing.first && by_position)
        return refuse_width(sheet, names, required_n);
    if (missing.first)
        return pcs_sheet_refuse_at(sheet, sheet->header_line, sheet->header_end,
                                   "no column %s in the header%s", missing.first, missing.others);
    for (int i = 0; i < names_n; i++) {
        if (positions[i] < 0)
            continue;
        struct pcs_sheet_column *column = &sheet->columns[positions[i]];
        for (int mark = 0; (whole >> i & 1) && mark < PCS_MARKS; mark++) {
            if (column->readings[mark] == PCS_READ_UNDECIDED || column->fractions > 0)
                column->readings[mark] = PCS_READ_THOUSANDS;
        }
        if (column->with_unit > 0)
            return pcs_sheet_refuse_header(
                sheet, "column %s has units in its cells, expected plain numbers", names[i]);
        pcs_sheet_rename(sheet, positions[i], names[i]);
        if (pcs_sheet_check_marks(sheet, positions[i],
                                  "expected a file separated by commas, without thousands marks") <
            0)
            return -1;
    }
    return 0;
}
