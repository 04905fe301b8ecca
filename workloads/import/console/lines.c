/*
 * Keeps the labelled values of the lines that have a time. A line becomes several records where a
 * key repeats, as in "step 3 | rank 0: 412 ms | rank 1: 398 ms".
 */
#include "workloads/import/console/lines.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"

#define LINE_BYTES_MAX (1 << 20)
#define RECORD_VALUES_MAX PCS_CONSOLE_LABELS_MAX

struct reading {
    struct pcs_console_lines *lines;
    struct pcs_sheet *sheet;
    FILE *in;
    char *text;
    int number; /* of the line */
    bool is_unterminated;
    struct pcs_labelled_line line;
    const struct pcs_labelled_value *values[RECORD_VALUES_MAX]; /* of the open record */
    int n;
    int epochs;
    char epoch[PCS_VALUE_SIZE]; /* the last one that was announced */
};

static const struct pcs_console_label *label_of(const struct reading *r, int value)
{
    return &r->lines->vocabulary.labels[r->values[value]->phrase.label];
}

/* Read up to LF, CRLF or CR. A line that is too long for a line of times is read as empty.
 * @return whether there is a line */
static bool read_line(struct reading *r)
{
    size_t n = 0;
    int c;

    while ((c = getc_unlocked(r->in)) != EOF && c != '\n' && c != '\r') {
        if (c != '\0' && n < LINE_BYTES_MAX)
            r->text[n++] = (char)c;
    }
    r->is_unterminated = c == EOF;
    if (c == '\r' && (c = getc_unlocked(r->in)) != '\n')
        ungetc(c, r->in);
    strcpy(r->text + (n < LINE_BYTES_MAX ? n : 0), n < LINE_BYTES_MAX ? "" : "...");
    pcs_console_clean(r->text);
    r->number += r->number < INT_MAX;
    return n > 0 || !r->is_unterminated;
}

static bool has_role(const struct reading *r, enum pcs_log_role role)
{
    for (int i = 0; i < r->n; i++) {
        if (label_of(r, i)->role == role)
            return true;
    }
    return false;
}

/* Averages count only with a step, so that a log of averages gets the usual advice. */
static bool has_time(const struct reading *r, bool has_step)
{
    for (int i = 0; i < r->n; i++) {
        if (label_of(r, i)->is_time || (has_step && label_of(r, i)->role == PCS_LOG_ASIDE))
            return true;
    }
    return false;
}

static int add_cell(struct reading *r, const struct pcs_labelled_value *value)
{
    struct pcs_console_lines *lines = r->lines;

    if (lines->cells_n == PCS_SHEET_CELLS_MAX)
        return pcs_sheet_refuse_at(r->sheet, r->number, 1, "too many cells, expected at most %zu",
                                   PCS_SHEET_CELLS_MAX);
    *PCS_PUSH(lines->cells, lines->cells_n) =
        (struct pcs_console_cell){lines->texts.length, value->phrase.label, value->offset};
    pcs_string_add_bytes(&lines->texts, value->text, strlen(value->text) + 1);
    return 0;
}

/* Keep the open record if it has a time. */
static int close_record(struct reading *r)
{
    struct pcs_console_lines *lines = r->lines;
    struct pcs_console_record record = {
        .first = lines->cells_n, .n = r->n, .line = r->number, .epoch = r->epochs};
    int shape[RECORD_VALUES_MAX] = {};

    record.has_step = has_role(r, PCS_LOG_STEP);
    record.has_rank = has_role(r, PCS_LOG_RANK) || has_role(r, PCS_LOG_LOCAL_RANK);
    for (int i = 0; i < r->n; i++)
        shape[i] = r->values[i]->phrase.number;
    if (!has_time(r, record.has_step))
        return 0;
    if (r->line.reversed > 0 && record.has_step)
        return pcs_sheet_refuse_at(r->sheet, r->number, r->line.reversed,
                                   "a time before its label, expected lines such as "
                                   "\"rank 0 step 3 compute: 412 ms\"");
    record.shape = pcs_dictionary_add(&lines->shapes, shape, (size_t)r->n * sizeof *shape);
    for (int i = 0; i < r->n; i++) {
        if (add_cell(r, r->values[i]) < 0)
            return -1;
    }
    *PCS_PUSH(lines->records, lines->records_n) = record;
    return 0;
}

/* The next record keeps the keys that precede the repeated one. */
static void reopen_record(struct reading *r, int repeated)
{
    r->n = 0;
    for (int i = 0; i < repeated; i++) {
        if (label_of(r, i)->is_key)
            r->values[r->n++] = r->values[i];
    }
}

static int add_value(struct reading *r, const struct pcs_labelled_value *value)
{
    int same = 0;

    while (same < r->n && r->values[same]->phrase.label != value->phrase.label)
        same++;
    if (same < r->n) {
        const struct pcs_console_label *label = label_of(r, same);
        const bool is_equal = strcmp(r->values[same]->text, value->text) == 0;
        if (label->is_key && has_time(r, false)) {
            if (close_record(r) < 0)
                return -1;
            reopen_record(r, same);
        } else if (is_equal || !(label->is_key || label->is_time)) {
            return 0;
        } else if (label->is_key) { /* a line without times, to which another one was joined */
            reopen_record(r, same);
        } else {
            return 1;
        }
    }
    /* Half of the room is reserved for keys and times. */
    const struct pcs_console_label *added = &r->lines->vocabulary.labels[value->phrase.label];
    if (!added->is_key && !added->is_time && 2 * r->n >= RECORD_VALUES_MAX)
        return 0;
    if (r->n == RECORD_VALUES_MAX)
        return pcs_sheet_refuse_at(r->sheet, r->number, value->offset,
                                   "too many different labels, expected at most %d",
                                   RECORD_VALUES_MAX);
    r->values[r->n++] = value;
    return 0;
}

/* @return 0; 1 if a time is there twice, with the error set; -1 */
static int add_records(struct reading *r)
{
    r->n = 0;
    for (int i = 0; i < r->line.n; i++) {
        const struct pcs_labelled_value *value = &r->line.values[i];
        const int rc = add_value(r, value);
        if (rc > 0)
            pcs_sheet_refuse_at(r->sheet, r->number, value->offset,
                                "%s is there twice in this line, expected a label of its own for "
                                "each time",
                                r->lines->vocabulary.labels[value->phrase.label].name);
        if (rc != 0)
            return rc;
    }
    return close_record(r);
}

static void note_epoch(struct reading *r)
{
    for (int i = 0; i < r->n && !has_role(r, PCS_LOG_STEP); i++) {
        if (label_of(r, i)->role == PCS_LOG_EPOCH && strcmp(r->values[i]->text, r->epoch) != 0) {
            strcpy(r->epoch, r->values[i]->text);
            r->epochs += r->epochs < INT_MAX;
        }
    }
}

/* A last line without its end is complete if earlier lines have the same labels, and if its last
 * time is not shorter than in all of them. */
static bool is_last_record_cut(const struct reading *r)
{
    const struct pcs_console_lines *lines = r->lines;
    const struct pcs_console_record *last = &lines->records[lines->records_n - 1];
    const struct pcs_console_cell *cell = &lines->cells[lines->cells_n - 1];
    const bool may_be_cut = r->line.ends_in_value && lines->vocabulary.labels[cell->label].is_time;
    const char *text = lines->texts.bytes + cell->text;

    for (const struct pcs_console_record *other = lines->records; other < last; other++) {
        const size_t same = other->first + (size_t)other->n - 1;
        if (other->shape == last->shape &&
            (!may_be_cut || strlen(lines->texts.bytes + lines->cells[same].text) <= strlen(text)))
            return false;
    }
    return lines->records_n > 1 && (last->has_step || last[-1].shape == last->shape);
}

static void check_last_line(struct reading *r, int records_before)
{
    struct pcs_console_lines *lines = r->lines;
    const bool starts_like_record =
        r->n > 0 && lines->records_n > 0 &&
        r->values[0]->phrase.label ==
            lines->cells[lines->records[lines->records_n - 1].first].label;

    if (lines->records_n > records_before ? is_last_record_cut(r) : starts_like_record) {
        r->sheet->cut_line = r->number;
        lines->records_n -= lines->records_n > records_before;
    }
}

static int read_lines(struct reading *r)
{
    struct pcs_console_lines *lines = r->lines;

    while (read_line(r)) {
        const int before = lines->records_n;
        pcs_labelled_line_read(&r->line, &lines->vocabulary, r->text);
        r->n = 0;
        const int rc = r->line.is_validation ? 0 : add_records(r);
        if (rc < 0 || (rc > 0 && has_role(r, PCS_LOG_STEP)))
            return -1;
        note_epoch(r);
        if (r->is_unterminated)
            check_last_line(r, before);
        if (lines->records_n == before && r->text[strspn(r->text, " \t")] &&
            r->sheet->message_line == 0 && r->sheet->cut_line == 0)
            r->sheet->message_line = r->number;
    }
    return 0;
}

int pcs_console_lines_read(struct pcs_console_lines *lines, struct pcs_sheet *sheet, FILE *in)
{
    struct reading r = {
        .lines = lines, .sheet = sheet, .in = in, .text = pcs_or_exit(malloc(LINE_BYTES_MAX + 1))};
    const int rc = read_lines(&r);

    sheet->end_line = r.number;
    free(r.text);
    free(r.line.values);
    return rc;
}

void pcs_console_lines_fini(struct pcs_console_lines *lines)
{
    pcs_vocabulary_fini(&lines->vocabulary);
    pcs_dictionary_fini(&lines->shapes);
    free(lines->records);
    free(lines->cells);
    pcs_string_fini(&lines->texts);
}
