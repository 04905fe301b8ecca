/*
 * Decides whether "1,512" and "1.512" have a decimal mark or a thousands mark: first from the other
 * numbers of the column, then from the other columns, and last from the separator.
 */
#include <stdlib.h>

#include "sim/base/csv/sheet/sheet.h"
#include "sim/base/text/allocate.h"

/* The two readings differ by a factor of 1,000. One is taken if it is this close to the others. */
#define NEAR_FACTOR 20

static void pool(struct pcs_mark_evidence *sum, const struct pcs_mark_evidence *part)
{
    sum->clear_n += part->clear_n;
    sum->clear_sum += part->clear_sum;
    for (int mark = 0; mark < PCS_MARKS; mark++) {
        sum->is_decimal[mark] |= part->is_decimal[mark];
        sum->is_thousands[mark] |= part->is_thousands[mark];
        sum->open_n[mark] += part->open_n[mark];
        sum->open_sum[mark] += part->open_sum[mark];
    }
}

static bool is_near(const struct pcs_mark_evidence *evidence, double value)
{
    return value * evidence->clear_n < NEAR_FACTOR * evidence->clear_sum &&
           evidence->clear_sum < NEAR_FACTOR * value * evidence->clear_n;
}

static enum pcs_mark_reading decide(const struct pcs_mark_evidence *column,
                                    const struct pcs_mark_evidence *all, int mark, char separator)
{
    const int other = !mark;

    if (column->open_n[mark] == 0 || column->is_decimal[mark])
        return PCS_READ_DECIMAL;
    if (column->is_thousands[mark])
        return PCS_READ_THOUSANDS;
    if (mark == PCS_MARK_POINT && separator == ',' && !all->is_decimal[other])
        return PCS_READ_DECIMAL;
    const double mean = column->open_sum[mark] / column->open_n[mark];
    if (is_near(column, 1000 * mean))
        return PCS_READ_THOUSANDS;
    if (column->is_decimal[other] || column->open_n[other] > 0)
        return PCS_READ_UNDECIDED;
    const bool for_decimal = all->is_decimal[mark] || all->is_thousands[other];
    const bool for_thousands = all->is_thousands[mark] || all->is_decimal[other];
    if (for_decimal != for_thousands)
        return for_decimal ? PCS_READ_DECIMAL : PCS_READ_THOUSANDS;
    if (separator == ';') /* the separator of countries that write a decimal comma */
        return mark == PCS_MARK_COMMA ? PCS_READ_LIKELY_DECIMAL : PCS_READ_UNDECIDED;
    return mark == PCS_MARK_POINT ? PCS_READ_LIKELY_DECIMAL : PCS_READ_UNDECIDED;
}

struct pooled {
    struct pcs_dictionary names;
    struct pcs_mark_evidence *by_name, all;
};

/* Digits are ignored in names, so that rank_0 and rank_1 share their evidence. */
static struct pcs_mark_evidence *evidence_of(struct pooled *pooled, const struct pcs_sheet *sheet,
                                             int column)
{
    int known = pooled->names.n;
    char key[128] = "";
    size_t n = 0;

    for (const char *c = sheet->columns[column].name; *c && n < sizeof key; c++) {
        if (!sheet->has_header || *c < '0' || *c > '9')
            key[n++] = *c;
    }
    const int i = pcs_dictionary_add(&pooled->names, key, n);
    return i == known ? PCS_PUSH(pooled->by_name, known) : &pooled->by_name[i];
}

static void gather(struct pooled *pooled, const struct pcs_sheet *sheet)
{
    for (int i = 0; i < sheet->columns_n; i++) {
        pool(evidence_of(pooled, sheet, i), &sheet->columns[i].evidence);
        pool(&pooled->all, &sheet->columns[i].evidence);
    }
}

static void resolve(struct pooled *pooled, struct pcs_sheet *sheet, char decimal)
{
    for (int i = 0; i < sheet->columns_n; i++) {
        struct pcs_sheet_column *column = &sheet->columns[i];
        const struct pcs_mark_evidence *evidence = evidence_of(pooled, sheet, i);
        bool has_decimals = false;
        for (int mark = 0; mark < PCS_MARKS; mark++) {
            if (decimal)
                column->readings[mark] =
                    decimal == ".,"[mark] ? PCS_READ_DECIMAL : PCS_READ_THOUSANDS;
            else
                column->readings[mark] = decide(evidence, &pooled->all, mark, sheet->separator);
            has_decimals |=
                evidence->is_decimal[mark] ||
                (evidence->open_n[mark] > 0 && column->readings[mark] != PCS_READ_THOUSANDS);
        }
        if (!has_decimals &&
            evidence->open_n[PCS_MARK_POINT] + evidence->open_n[PCS_MARK_COMMA] > 0)
            column->fractions = 0;
    }
}

void pcs_sheet_resolve_marks(struct pcs_sheet *sheets, int n, char decimal)
{
    struct pooled pooled = {};

    for (int i = 0; i < n; i++)
        gather(&pooled, &sheets[i]);
    for (int i = 0; i < n; i++)
        resolve(&pooled, &sheets[i], decimal);
    pcs_dictionary_fini(&pooled.names);
    free(pooled.by_name);
}
