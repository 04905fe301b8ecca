#include "workloads/table.h"

#include <math.h>
#include <stdlib.h>
#include <strings.h>

#include "sim/base/csv/sheet/default_header.h"
#include "sim/base/csv/unread_columns.h"
#include "sim/base/text/allocate.h"

/* Bins may overlap by this part of the narrower one: edges are often rounded. */
#define OVERLAP_MAX 0.01
/* Tables are transposed in bands of this many rows, which stay in the processor's cache. */
#define BAND 8

struct pcs_delay_table *pcs_delay_table_create_trace(int ranks, uint32_t steps)
{
    struct pcs_delay_table *table = PCS_NEW(struct pcs_delay_table, 1);

    table->ranks = ranks;
    table->steps = steps;
    table->values = PCS_NEW(double, ((size_t)ranks * steps));
    return table;
}

void pcs_delay_table_destroy(struct pcs_delay_table *table)
{
    if (!table)
        return;
    free(table->warnings);
    free(table->bins);
    free(table->values);
    free(table);
}

/* ---- reading ----------------------------------------------------------------------------------
 */

enum { LO, HI, COUNT };

/* Put a bin behind the others; until the end, `share` is the count. */
static int add_bin(const struct pcs_sheet *sheet, size_t row, const int *at,
                   struct pcs_delay_table *table)
{
    const struct pcs_bin *before = table->n > 0 ? &table->bins[table->n - 1] : NULL;
    struct pcs_bin bin = {0};

    if (pcs_sheet_read_number(sheet, row, at[LO], &bin.lo) < 0 ||
        pcs_sheet_read_number(sheet, row, at[HI], &bin.hi) < 0 ||
        pcs_sheet_read_number(sheet, row, at[COUNT], &bin.share) < 0)
        return -1;
    if (!(bin.lo < bin.hi))
        return pcs_sheet_refuse_cell(sheet, row, at[HI], "expected more than bin_lo");
    if (before && bin.lo < before->lo)
        return pcs_sheet_refuse_cell(sheet, row, at[LO], "expected bins in ascending order");
    if (before && bin.lo < before->hi) {
        const double narrower = fmin(bin.hi - bin.lo, before->hi - before->lo);
        if (before->hi - bin.lo > OVERLAP_MAX * narrower)
            return pcs_sheet_refuse_cell(sheet, row, at[LO],
                                         "expected %g, the end of the bin before, or at most 1 %% "
                                         "of a bin's width less",
                                         before->hi);
        bin.lo = before->hi; /* a rounded edge: the bin is still 99 % as wide */
    }
    *PCS_PUSH(table->bins, table->n) = bin;
    return 0;
}

static int add_value(const struct pcs_sheet *sheet, size_t row, const int *at,
                     struct pcs_delay_table *table)
{
    double value;

    if (pcs_sheet_read_number(sheet, row, at[0], &value) < 0)
        return -1;
    *PCS_PUSH(table->values, table->n) = value;
    table->max = fmax(table->max, value);
    return 0;
}

/* Turn counts into probabilities. */
static int finish_bins(const struct pcs_sheet *sheet, struct pcs_delay_table *table)
{
    double sum = 0, below = 0;

    for (size_t i = 0; i < table->n; i++)
        sum += table->bins[i].share;
    if (!(sum > 0) || !isfinite(sum))
        return pcs_sheet_refuse_at(sheet, sheet->end_line, 1,
                                   "no counts, expected a bin that is not empty");
    for (size_t i = 0; i < table->n; i++) {
        struct pcs_bin *bin = &table->bins[i];
        table->max = bin->share > 0 ? bin->hi : table->max;
        bin->below = below / sum;
        below += bin->share;
        bin->share /= sum;
    }
    return 0;
}

/* A single column holds values whatever its name is. Among several, it is named "value". */
static bool is_column_of_values(const struct pcs_sheet *sheet)
{
    bool has_values = false, has_counts = false;

    for (int i = 0; i < sheet->columns_n; i++) {
        has_values |= strcasecmp(sheet->columns[i].name, "value") == 0;
        has_counts |= strcasecmp(sheet->columns[i].name, "count") == 0;
    }
    return sheet->columns_n == 1 || (has_values && !has_counts);
}

/** @param at  the @p n columns that were read */
static void warn_of_unread(const struct pcs_sheet *sheet, const int *at, int n,
                           struct pcs_delay_table *table)
{
    struct pcs_unread_columns unread = {.n = 0};
    struct pcs_string text = {0};

    for (int column = 0; sheet->has_header && column < sheet->columns_n; column++) {
        const char *name = sheet->columns[column].name;
        bool is_read = false;
        for (int i = 0; i < n; i++)
            is_read |= at[i] == column;
        if (!is_read && !pcs_column_is_among(name, table->bins ? "bin" : "step,iteration,sample"))
            pcs_unread_columns_add(&unread, name);
    }
    if (unread.n == 0)
        return;
    pcs_string_add(&text, "%s: warning: ", sheet->file);
    pcs_unread_columns_finish(&unread, &text);
    pcs_string_add(&text, "%s the columns bin_lo,bin_hi,count.",
                   table->bins ? "; a histogram has only"
                               : ", and all rows of the column value count equally. For weights, "
                                 "use a histogram with");
    table->warnings = text.bytes;
}

/* A real bin from 0 to 1 usually borders on the next, and is written like the other bins. */
static bool first_row_stands_out(const struct pcs_sheet *sheet, const struct pcs_delay_table *table)
{
    if (!table->bins)
        return pcs_sheet_first_stands_out(sheet, 0);
    return pcs_sheet_number(sheet, 1, LO) > 1 || pcs_sheet_decimals(sheet, 1, LO) > 0 ||
           sheet->columns[COUNT].fractions == sheet->rows - 1;
}

static int read_values(struct pcs_sheet *sheet, struct pcs_delay_table *table)
{
    static const char *const of_bins[] = {"bin_lo", "bin_hi", "count"}, *const of_values[] = {
                                                                            "value"};
    const bool is_column = is_column_of_values(sheet);
    const bool is_numbered = pcs_sheet_starts_with_numbering(sheet);
    const int n = is_column ? 1 : 3;
    int at[3];

    if (sheet->columns_n == 0)
        return pcs_sheet_refuse_at(sheet, sheet->end_line, 1, "no values, expected a histogram");
    if (sheet->columns_n == 2 && !sheet->has_header && pcs_sheet_is_missing(sheet, 0, 0))
        return pcs_sheet_refuse_numbering(sheet); /* It has an index too. */
    sheet->has_header &= sheet->columns_n > 1;
    int rc = pcs_sheet_find_columns(sheet, is_column ? of_values : of_bins, n, n, 0, at);
    for (size_t row = 0; rc == 0 && row < sheet->rows; row++) {
        if (sheet->columns_n == 1 || !pcs_sheet_is_summary(sheet, row, 0))
            rc = is_column ? add_value(sheet, row, at, table) : add_bin(sheet, row, at, table);
    }
    if (rc == 0 && table->n == 0)
        return pcs_sheet_refuse_at(sheet, sheet->end_line, 1,
                                   "no values, expected some below the header");
    if (rc < 0 || (!is_column && finish_bins(sheet, table) < 0))
        return -1;
    if (is_numbered && first_row_stands_out(sheet, table))
        return pcs_sheet_refuse_numbering(sheet);
    warn_of_unread(sheet, at, n, table);
    return 0;
}

int pcs_delay_table_read(FILE *in, const char *name, struct pcs_delay_table **table,
                         struct pcs_error *error)
{
    struct pcs_sheet sheet = {.file = name, .error = error};

    *table = PCS_NEW(struct pcs_delay_table, 1);
    const int rc = pcs_sheet_read(&sheet, in) < 0 ? -1 : read_values(&sheet, *table);
    pcs_sheet_fini(&sheet);
    if (rc < 0) {
        pcs_delay_table_destroy(*table);
        *table = NULL;
    }
    return rc;
}

/* ---- looking things up ------------------------------------------------------------------------
 */

/* The last bin that has probability and starts at most at p; p = 0 belongs to the first of them. */
static const struct pcs_bin *bin_of_share(const struct pcs_delay_table *table, double p)
{
    size_t first = 0, end = table->n;

    while (end - first > 1) {
        const size_t middle = first + (end - first) / 2;
        if (table->bins[middle].below <= p)
            first = middle;
        else
            end = middle;
    }
    while (first > 0 && !(table->bins[first].share > 0))
        first--;
    while (first + 1 < table->n && !(table->bins[first].share > 0))
        first++;
    return &table->bins[first];
}

double pcs_histogram_quantile(const struct pcs_delay_table *table, double p)
{
    const struct pcs_bin *bin = bin_of_share(table, p);
    const double part = (p - bin->below) / bin->share;

    return fmin(fmax(bin->lo + part * (bin->hi - bin->lo), bin->lo), bin->hi);
}

double *pcs_times_transpose(const double *times_s, size_t rows, size_t columns)
{
    double *transposed_s = malloc(rows * columns * sizeof *transposed_s);

    for (size_t first = 0; transposed_s && first < rows; first += BAND)
        for (size_t column = 0; column < columns; column++)
            for (size_t row = first; row < first + BAND && row < rows; row++)
                transposed_s[column * rows + row] = times_s[row * columns + column];
    return transposed_s;
}
