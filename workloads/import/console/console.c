/*
 * Makes a table of the lines with times. Lines that lack the step or the rank of the usual lines,
 * such as "total time: 15 s", are left out. Lines with the same keys and different times form one
 * row, so a script may print each phase on a line of its own.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "workloads/import/console/lines.h"
#include "workloads/import/internal.h"

/* A key is expected in all lines if at least one line in so many has it. */
#define KEY_SHARE 5
/* Without steps, a kind of line is a message if the most frequent kind is so much more frequent. */
#define MESSAGE_FACTOR 3
/* Fewer lines of one kind are never taken for the lines of steps that lack their numbers. */
#define PATTERN_MIN 8
#define LEFT_OUT (-1)

struct table {
    struct pcs_console_lines lines;
    struct pcs_sheet *sheet;
    int *counts;  /* of each shape */
    int *columns; /* of each label: its column plus 1, or 0 */
    int *rows;    /* of each label: the last row that has it, counted from 1 */
    bool has_steps, repeats_steps, uses_epochs;
    struct pcs_dictionary keys;
    int *ends; /* for each of the keys, the last record that has them */
};

static const struct pcs_console_cell *cells_of(const struct table *t, int record)
{
    return &t->lines.cells[t->lines.records[record].first];
}

static const struct pcs_console_label *label_of(const struct table *t,
                                                const struct pcs_console_cell *cell)
{
    return &t->lines.vocabulary.labels[cell->label];
}

/* ---- the choice of lines ---- */

/* Leaving out a time that is printed about once per step would falsify the sum of the phases. */
static int check_unnumbered(const struct table *t, int record)
{
    const struct pcs_console_cell *cells = cells_of(t, record);

    for (int i = 0; i < t->lines.records[record].n; i++) {
        const struct pcs_console_label *label = label_of(t, &cells[i]);
        if (t->lines.vocabulary.column ? label->is_chosen : label->is_time)
            return pcs_sheet_refuse_at(t->sheet, t->lines.records[record].line, cells[i].offset,
                                       "%s is printed without a step, unlike other times; expected "
                                       "the step in each such line, or --column with the others",
                                       label->name);
    }
    return 0;
}

static int choose_records(struct table *t)
{
    struct pcs_console_record *records = t->lines.records;
    const int n = t->lines.records_n;
    int with_step = 0, with_rank = 0, candidates = 0, most = 0;

    for (int i = 0; i < n; i++) {
        with_step += records[i].has_step;
        t->counts[records[i].shape]++;
    }
    const bool needs_step = t->has_steps = with_step > (n - 1) / KEY_SHARE;
    for (int i = 0; i < n; i++) {
        if (records[i].has_step != needs_step)
            continue;
        candidates++;
        with_rank += records[i].has_rank;
        most = t->counts[records[i].shape] > most ? t->counts[records[i].shape] : most;
    }
    const bool needs_rank = with_rank > (candidates - 1) / KEY_SHARE;
    for (int i = 0; i < n; i++) {
        const int count = t->counts[records[i].shape];
        if (records[i].has_step == needs_step && records[i].has_rank == needs_rank &&
            (needs_step || count > most / MESSAGE_FACTOR))
            continue;
        if (needs_step && !records[i].has_step && count >= PATTERN_MIN && count > most / 2 &&
            check_unnumbered(t, i) < 0)
            return -1;
        records[i].row = LEFT_OUT;
        if (t->sheet->message_line == 0 || records[i].line < t->sheet->message_line)
            t->sheet->message_line = records[i].line;
    }
    return 0;
}

/* ---- rows ---- */

/* @return the number of the record's combination of keys */
static int find_keys(struct table *t, int record)
{
    const struct pcs_console_cell *cells = cells_of(t, record);
    char keys[PCS_CONSOLE_LABELS_MAX * (sizeof cells->label + PCS_VALUE_SIZE) + sizeof(int)];
    size_t length = t->uses_epochs ? sizeof(int) : 0;

    memcpy(keys, &t->lines.records[record].epoch, sizeof(int));
    for (int i = 0; i < t->lines.records[record].n; i++) {
        if (!label_of(t, &cells[i])->is_key)
            continue;
        memcpy(keys + length, &cells[i].label, sizeof cells->label);
        length += sizeof cells->label;
        length = (size_t)(stpcpy(keys + length, t->lines.texts.bytes + cells[i].text) + 1 - keys);
    }
    return pcs_dictionary_add(&t->keys, keys, length);
}

/* A record joins a row unless the row has one of its times already, or is full. */
static bool fits_row(struct table *t, int record, int row)
{
    const struct pcs_console_record *records = t->lines.records;
    int cells_n = 0;

    for (int other = row; other >= 0; other = records[other].next) {
        for (int i = 0; i < records[other].n; i++)
            t->rows[cells_of(t, other)[i].label] = record + 1;
        cells_n += records[other].n;
    }
    for (int i = 0; i < records[record].n; i++) {
        const struct pcs_console_cell *cell = &cells_of(t, record)[i];
        if (label_of(t, cell)->is_time && t->rows[cell->label] == record + 1)
            return false;
    }
    return cells_n < PCS_CONSOLE_LABELS_MAX;
}

static void join_records(struct table *t)
{
    struct pcs_console_record *records = t->lines.records;

    pcs_dictionary_fini(&t->keys);
    memset(t->rows, 0, (size_t)t->lines.vocabulary.names.n * sizeof *t->rows);
    for (int i = 0; i < t->lines.records_n; i++) {
        if (records[i].row == LEFT_OUT)
            continue;
        const int known = t->keys.n, keys = find_keys(t, i);
        records[i].row = i;
        records[i].next = -1;
        if (keys < known && fits_row(t, i, records[t->ends[keys]].row)) {
            records[i].row = records[t->ends[keys]].row;
            records[t->ends[keys]].next = i;
        }
        t->repeats_steps |= t->has_steps && keys < known && records[i].row == i;
        t->ends[keys] = i;
    }
}

/* Steps may start anew in each epoch, although only a line before them names the epoch. */
static bool needs_announced_epochs(const struct table *t)
{
    const int last = t->lines.records_n - 1;

    for (int record = 0; record <= last; record++) {
        for (int i = 0; t->lines.records[record].row != LEFT_OUT && i < t->lines.records[record].n;
             i++) {
            if (label_of(t, &cells_of(t, record)[i])->role == PCS_LOG_EPOCH)
                return false;
        }
    }
    return t->lines.records[last].epoch > t->lines.records[0].epoch;
}

static int set_epoch(struct table *t, int epoch)
{
    char text[16];

    snprintf(text, sizeof text, "%d", epoch);
    if (t->sheet->columns_n == 0 && pcs_sheet_add_column(t->sheet, "epoch") < 0)
        return -1;
    return pcs_sheet_set(t->sheet, 0, text, 1);
}

/* Half of the columns are reserved for keys and times. */
static int set_cell(struct table *t, const struct pcs_console_cell *cell, int line)
{
    const struct pcs_console_label *label = label_of(t, cell);
    int *column = &t->columns[cell->label];

    if (t->rows[cell->label] == (int)t->sheet->rows)
        return 0;
    t->rows[cell->label] = (int)t->sheet->rows;
    if (*column == 0 && !label->is_key && !label->is_time &&
        2 * t->sheet->columns_n >= PCS_CONSOLE_LABELS_MAX)
        return 0;
    if (*column == 0 && t->sheet->columns_n == PCS_CONSOLE_LABELS_MAX)
        return pcs_sheet_refuse_at(t->sheet, line, cell->offset,
                                   "too many different labels, expected at most %d",
                                   PCS_CONSOLE_LABELS_MAX);
    if (*column == 0 && (*column = pcs_sheet_add_column(t->sheet, label->name) + 1) == 0)
        return -1;
    return pcs_sheet_set(t->sheet, *column - 1, t->lines.texts.bytes + cell->text, cell->offset);
}

static int add_rows(struct table *t)
{
    const struct pcs_console_record *records = t->lines.records;

    memset(t->rows, 0, (size_t)t->lines.vocabulary.names.n * sizeof *t->rows);
    for (int row = 0; row < t->lines.records_n; row++) {
        if (records[row].row != row)
            continue;
        if (t->sheet->rows == 0)
            t->sheet->header_line = records[row].line;
        if (pcs_sheet_add_row(t->sheet, records[row].line) < 0 ||
            (t->uses_epochs && set_epoch(t, records[row].epoch) < 0))
            return -1;
        for (int record = row; record >= 0; record = records[record].next) {
            for (int i = 0; i < records[record].n; i++) {
                if (set_cell(t, &cells_of(t, record)[i], records[record].line) < 0)
                    return -1;
            }
        }
    }
    return 0;
}

static int make_table(struct table *t)
{
    if (t->lines.records_n == 0) {
        pcs_sheet_refuse_at(t->sheet, 0, 0,
                            "console output without labelled times; expected lines such as "
                            "\"rank 0 step 3 time: 412 ms\", or --column LABEL");
        return 1;
    }
    t->counts = PCS_NEW(int, t->lines.shapes.n);
    t->columns = PCS_NEW(int, t->lines.vocabulary.names.n);
    t->rows = PCS_NEW(int, t->lines.vocabulary.names.n);
    t->ends = PCS_NEW(int, t->lines.records_n);
    if (choose_records(t) < 0)
        return -1;
    join_records(t);
    t->uses_epochs = t->repeats_steps && needs_announced_epochs(t);
    if (t->uses_epochs)
        join_records(t);
    if (add_rows(t) < 0)
        return -1;
    /* A number that starts each line and never repeats is not that of a task. */
    if (!t->has_steps && t->keys.n >= PATTERN_MIN && (size_t)t->keys.n == t->sheet->rows &&
        strcmp(t->sheet->columns[0].name, PCS_TASK_LABEL) == 0)
        pcs_sheet_rename(t->sheet, 0, "step");
    return 0;
}

int pcs_console_read(struct pcs_sheet *sheet, FILE *in, const char *column)
{
    struct table t = {.lines.vocabulary.column = column, .sheet = sheet};

    sheet->separator = ','; /* programs print a decimal point */
    sheet->has_header = true;
    const int rc = pcs_console_lines_read(&t.lines, sheet, in) < 0 ? -1 : make_table(&t);
    pcs_console_lines_fini(&t.lines);
    pcs_dictionary_fini(&t.keys);
    free(t.counts);
    free(t.columns);
    free(t.rows);
    free(t.ends);
    return rc;
}
