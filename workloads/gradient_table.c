#include "workloads/gradient_table.h"

#include <errno.h>
#include <float.h>
#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/csv/sheet/sheet.h"
#include "sim/base/system/file.h"
#include "sim/base/system/stream.h"
#include "sim/base/text/allocate.h"

/* The limit on steps times ranks, since the table has an offset for each combination. */
#define GRADIENTS_MAX 100000000

enum column { STEP, RANK, INDEX, VALUE, COLUMNS };

struct pcs_gradient_table {
    uint64_t steps, ranks;
    size_t *offsets; /* of each gradient in entries, by step and then rank, and of the end */
    struct pcs_gradient_entry *entries;
};

struct row {
    uint32_t key[VALUE]; /* step, rank and index */
    float value;
    uint64_t line;
};

struct rows {
    struct row *at;
    size_t n;
    uint64_t steps, ranks;
};

static int add_row(const struct pcs_sheet *sheet, const int *columns, uint64_t elements,
                   struct rows *rows)
{
    const size_t i = rows->n;
    const double value = pcs_sheet_number(sheet, i, columns[VALUE]);
    struct row row = {.line = (uint64_t)pcs_sheet_line(sheet, i)};

    for (int key = STEP; key <= INDEX; key++) {
        const double number = pcs_sheet_number(sheet, i, columns[key]);
        if (!(number >= 0 && number < UINT32_MAX && number == floor(number)))
            return pcs_sheet_refuse_cell(sheet, i, columns[key], "expected a whole number from 0");
        row.key[key] = (uint32_t)number;
    }
    if (row.key[INDEX] >= elements)
        return pcs_sheet_refuse_cell(sheet, i, columns[INDEX],
                                     "expected an index below collective.elements, %" PRIu64,
                                     elements);
    if (!(fabs(value) <= FLT_MAX))
        return pcs_sheet_refuse_cell(sheet, i, columns[VALUE], "expected a finite 32-bit number");
    row.value = (float)value;
    rows->steps = row.key[STEP] < rows->steps ? rows->steps : row.key[STEP] + 1;
    rows->ranks = row.key[RANK] < rows->ranks ? rows->ranks : row.key[RANK] + 1;
    if (rows->steps * rows->ranks > GRADIENTS_MAX)
        return pcs_sheet_refuse_at(sheet, (int)row.line, 1, "steps times ranks exceeds %d",
                                   GRADIENTS_MAX);
    *PCS_PUSH(rows->at, rows->n) = row;
    return 0;
}

static int read_rows(const char *path, uint64_t elements, struct rows *rows,
                     struct pcs_error *error)
{
    static const char *const names[COLUMNS] = {"step", "rank", "index", "value"};
    const unsigned whole_columns = 1U << STEP | 1U << RANK | 1U << INDEX;
    [[gnu::cleanup(pcs_sheet_fini)]] struct pcs_sheet sheet = {.file = path, .error = error};
    [[gnu::cleanup(pcs_stream_close)]] FILE *in = pcs_text_open(path);
    int columns[COLUMNS];

    if (!in)
        return pcs_error_system(error, errno, "%s", path);
    int rc = pcs_sheet_read(&sheet, in);
    if (rc == 0)
        rc = pcs_sheet_find_columns(&sheet, names, COLUMNS, COLUMNS, whole_columns, columns);
    while (rc == 0 && rows->n < sheet.rows)
        rc = add_row(&sheet, columns, elements, rows);
    return rc;
}

static int compare_rows(const void *first, const void *second)
{
    const struct row *a = first, *b = second;

    for (int i = STEP; i <= INDEX; i++) {
        if (a->key[i] != b->key[i])
            return a->key[i] < b->key[i] ? -1 : 1;
    }
    return 0;
}

static int sort_rows(const char *path, struct rows *rows, struct pcs_error *error)
{
    if (rows->n == 0)
        return pcs_error_set(error, "%s: no rows; expected step,rank,index,value", path);
    qsort(rows->at, rows->n, sizeof *rows->at, compare_rows);
    for (size_t i = 1; i < rows->n; i++) {
        if (compare_rows(&rows->at[i - 1], &rows->at[i]) == 0)
            return pcs_error_set(error,
                                 "%s:%" PRIu64 ": the same step, rank and index as in line %" PRIu64
                                 "; expected each element once",
                                 path, rows->at[i].line, rows->at[i - 1].line);
    }
    return 0;
}

static struct pcs_gradient_table *make_table(const struct rows *rows)
{
    const size_t gradients = rows->steps * rows->ranks;
    struct pcs_gradient_table *table = PCS_NEW(struct pcs_gradient_table, 1);

    *table = (struct pcs_gradient_table){rows->steps, rows->ranks, PCS_NEW(size_t, gradients + 1),
                                         PCS_NEW(struct pcs_gradient_entry, rows->n)};
    for (size_t i = 0; i < rows->n; i++) {
        const struct row *row = &rows->at[i];
        table->entries[i] = (struct pcs_gradient_entry){row->key[INDEX], row->value};
        table->offsets[row->key[STEP] * rows->ranks + row->key[RANK] + 1]++;
    }
    for (size_t i = 0; i < gradients; i++)
        table->offsets[i + 1] += table->offsets[i];
    return table;
}

struct pcs_gradient_table *pcs_gradient_table_read(const char *path, uint64_t elements,
                                                   struct pcs_error *error)
{
    struct rows rows = {};
    struct pcs_gradient_table *table = NULL;

    if (read_rows(path, elements, &rows, error) == 0 && sort_rows(path, &rows, error) == 0)
        table = make_table(&rows);
    free(rows.at);
    return table;
}

void pcs_gradient_table_destroy(struct pcs_gradient_table *table)
{
    if (!table)
        return;
    free(table->offsets);
    free(table->entries);
    free(table);
}

const struct pcs_gradient_entry *pcs_gradient_table_find(const struct pcs_gradient_table *table,
                                                         uint32_t step, uint32_t rank, size_t *n)
{
    const size_t *offset =
        &table->offsets[step % table->steps * table->ranks + rank % table->ranks];

    *n = offset[1] - offset[0];
    return table->entries + offset[0];
}

void pcs_gradient_table_size(const struct pcs_gradient_table *table, uint32_t *steps,
                             uint32_t *ranks)
{
    *steps = (uint32_t)table->steps;
    *ranks = (uint32_t)table->ranks;
}
