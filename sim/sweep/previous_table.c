#include "sim/sweep/previous_table.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/saved_table.h"
#include "sim/text/csv_cell.h"
#include "sim/text/stream.h"

enum { RUN_ID, KIND, SCHEDULE, BYTES, COLUMNS };

struct label {
    char text[32];
};

static struct label label_of(const char *run_id, int repeat)
{
    struct label label;

    snprintf(label.text, sizeof label.text, repeat ? "%.16s %d" : "%.16s", run_id, repeat);
    return label;
}

static int find_row(const struct pcs_previous_table *table, struct label label)
{
    return pcs_dictionary_find(&table->labels, label.text, strlen(label.text));
}

/* Varied keys stand before run_id, so a column such as "costs" behind it is the user's. */
static bool is_added(const struct pcs_csv_reader *csv, int field)
{
    const char *name = csv->names[field];

    return pcs_saved_table_is_added(name) ||
           (field > csv->position[RUN_ID] && pcs_saved_table_is_key(name));
}

static int add_row(struct pcs_previous_table *table, const struct pcs_csv_reader *csv,
                   const bool *wanted)
{
    const char *run_id = pcs_csv_reader_field(csv, RUN_ID);
    struct label label = label_of(run_id, 0);

    for (int repeat = 1; find_row(table, label) >= 0; repeat++)
        label = label_of(run_id, repeat);
    for (int i = 0; i < csv->width; i++) {
        if (wanted[i])
            pcs_words_add(&table->cells, "%s", csv->fields[i]);
    }
    return table->cells.failed ? -1
                               : pcs_dictionary_add(&table->labels, label.text, strlen(label.text));
}

static bool is_listed(const char *name, const char *const *names, int n)
{
    while (n > 0 && strcmp(names[n - 1], name) != 0)
        n--;
    return n > 0;
}

static bool read_rows(struct pcs_previous_table *table, struct pcs_csv_reader *csv,
                      const char *const *keys, int keys_n)
{
    bool *wanted = calloc((size_t)csv->width, sizeof *wanted);
    int rc = 0;

    if (!wanted)
        return false;
    for (int i = 0; i < csv->width; i++) {
        wanted[i] = is_added(csv, i) && !is_listed(csv->names[i], keys, keys_n) &&
                    strcmp(csv->names[i], "barrier") != 0;
        if (wanted[i])
            pcs_words_add(&table->added, "%s", csv->names[i]);
    }
    while (rc >= 0 && !table->added.failed && (rc = pcs_saved_table_next(csv)) > 0)
        rc = add_row(table, csv, wanted);
    free(wanted);
    table->is_carried = calloc((size_t)table->labels.n + 1, sizeof *table->is_carried);
    return rc == 0 && table->is_carried && !table->added.failed;
}

void pcs_previous_table_read(struct pcs_previous_table *table, const char *path,
                             const char *const *keys, int keys_n)
{
    static const char *const columns[COLUMNS] = {"run_id", "kind", "schedule", "bytes"};
    struct pcs_csv_reader csv;
    struct pcs_error ignored;
    FILE *in = pcs_text_open(path);

    *table = (struct pcs_previous_table){.is_ours = false};
    if (!in)
        return;
    pcs_csv_reader_init(&csv, in, path, columns, COLUMNS, &ignored);
    table->is_ours = pcs_saved_table_header(&csv) == 0;
    table->is_whole = table->is_ours && read_rows(table, &csv, keys, keys_n);
    pcs_csv_reader_fini(&csv);
    fclose(in);
}

void pcs_previous_table_fini(struct pcs_previous_table *table)
{
    pcs_words_fini(&table->added);
    pcs_dictionary_fini(&table->labels);
    pcs_words_fini(&table->cells);
    free(table->is_carried);
}

int pcs_previous_table_carry(struct pcs_previous_table *table, const char *run_id)
{
    for (int repeat = 0, row;
         table->is_carried && (row = find_row(table, label_of(run_id, repeat))) >= 0; repeat++) {
        if (!table->is_carried[row]) {
            table->is_carried[row] = true;
            return row;
        }
    }
    return -1;
}

bool pcs_previous_table_has_rest(const struct pcs_previous_table *table)
{
    if (!table->is_whole)
        return table->is_ours;
    for (int i = 0; i < table->cells.items_n; i++) {
        if (*table->cells.items[i] && !table->is_carried[i / table->added.items_n])
            return true;
    }
    return false;
}

void pcs_previous_table_put_names(const struct pcs_previous_table *table, FILE *out)
{
    for (int i = 0; i < table->added.items_n; i++) {
        fputc(',', out);
        pcs_csv_cell_copy(table->added.items[i], out);
    }
}

void pcs_previous_table_put_cells(const struct pcs_previous_table *table, int row, FILE *out)
{
    for (int i = 0; i < table->added.items_n; i++) {
        fputc(',', out);
        if (row >= 0)
            pcs_csv_cell_copy(table->cells.items[row * table->added.items_n + i], out);
    }
}
