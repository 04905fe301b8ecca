#include "workloads/gradient_table.h"

#include <errno.h>
#include <float.h>
#include <inttypes.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/text/array.h"
#include "sim/text/csv.h"
#include "sim/text/stream.h"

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

static int add_row(const struct pcs_csv_reader *reader, uint64_t elements, struct rows *rows)
{
    uint64_t step, rank, index;
    double value;

    if (pcs_csv_read_unsigned(reader, STEP, GRADIENTS_MAX, &step) < 0 ||
        pcs_csv_read_unsigned(reader, RANK, GRADIENTS_MAX, &rank) < 0 ||
        pcs_csv_read_unsigned(reader, INDEX, UINT32_MAX, &index) < 0 ||
        pcs_csv_read_any_number(reader, VALUE, &value) < 0)
        return -1;
    if (index >= elements)
        return pcs_csv_reader_refuse(
            reader, INDEX, "expected an index below collective.elements, %" PRIu64, elements);
    if (!(fabs(value) <= FLT_MAX))
        return pcs_csv_reader_refuse(reader, VALUE, "expected a finite 32-bit number");
    rows->steps = step < rows->steps ? rows->steps : step + 1;
    rows->ranks = rank < rows->ranks ? rows->ranks : rank + 1;
    if (rows->steps * rows->ranks > GRADIENTS_MAX)
        return pcs_csv_reader_refuse_start(reader, "steps times ranks exceeds 100,000,000");
    if (PCS_GROW(rows->at, rows->n) < 0)
        return pcs_csv_reader_refuse_start(reader, "out of memory");
    rows->at[rows->n++] =
        (struct row){{(uint32_t)step, (uint32_t)rank, (uint32_t)index}, (float)value, reader->line};
    return 0;
}

static int read_rows(const char *path, uint64_t elements, struct rows *rows,
                     struct pcs_error *error)
{
    static const char *const columns[COLUMNS] = {"step", "rank", "index", "value"};
    FILE *in = pcs_text_open(path);
    struct pcs_csv_reader reader;
    int rc;

    if (!in)
        return pcs_error_set(error, "%.400s: %s", path, strerror(errno));
    pcs_csv_reader_init(&reader, in, path, columns, COLUMNS, error);
    reader.separator = 0;
    reader.is_foreign = reader.may_be_naked = true;
    while ((rc = pcs_csv_reader_next(&reader)) > 0) {
        if ((rc = add_row(&reader, elements, rows)) < 0)
            break;
    }
    pcs_csv_reader_fini(&reader);
    fclose(in);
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
        return pcs_error_set(error, "%.400s: no rows; expected step,rank,index,value", path);
    qsort(rows->at, rows->n, sizeof *rows->at, compare_rows);
    for (size_t i = 1; i < rows->n; i++) {
        if (compare_rows(&rows->at[i - 1], &rows->at[i]) == 0)
            return pcs_error_set(error,
                                 "%.400s:%" PRIu64
                                 ": the same step, rank and index as in line %" PRIu64
                                 "; expected each element once",
                                 path, rows->at[i].line, rows->at[i - 1].line);
    }
    return 0;
}

static struct pcs_gradient_table *make_table(const struct rows *rows)
{
    const size_t gradients = rows->steps * rows->ranks;
    struct pcs_gradient_table *table = malloc(sizeof *table);

    if (!table)
        return NULL;
    *table = (struct pcs_gradient_table){rows->steps, rows->ranks,
                                         calloc(gradients + 1, sizeof *table->offsets),
                                         calloc(rows->n, sizeof *table->entries)};
    if (!table->offsets || !table->entries) {
        pcs_gradient_table_destroy(table);
        return NULL;
    }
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
    struct rows rows = {.at = NULL};
    struct pcs_gradient_table *table = NULL;

    if (read_rows(path, elements, &rows, error) == 0 && sort_rows(path, &rows, error) == 0) {
        table = make_table(&rows);
        if (!table)
            pcs_error_set(error, "%.400s: out of memory", path);
    }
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
