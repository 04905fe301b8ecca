/*
 * Reads delimited text into a sheet: samples the first lines for the layout, then streams the rows.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/base/csv/cell.h"
#include "sim/base/csv/sheet/layout.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/memory_stream.h"

#define SAMPLE_LINES 200
#define SAMPLE_BYTES (1 << 20)
#define SAMPLE_LINES_MIN 12
/* A quoted cell that spans more lines than this has lost its closing quote. */
#define QUOTED_LINES_MAX 32

struct reading {
    struct pcs_sheet *sheet;
    struct pcs_line_reader reader;
    struct pcs_fields fields;
    struct pcs_line sample[SAMPLE_LINES];
    int sample_n;
    int required; /* the fields that a row must have */
    struct pcs_sheet_layout layout;
};

static bool ends_inside_quotes(const char *line)
{
    bool is_inside = false;

    for (const char *c = line; *line != '#' && (c = strchr(c, '"')) != NULL; c++)
        is_inside = !is_inside && (c == line || strchr(",;\t|\"", c[-1]));
    return is_inside;
}

/* Rows of bare separators, rules under a header and Markdown's fences hold no values. */
static bool is_blank_line(const char *text)
{
    if (*text >= '0' && *text <= '9')
        return false;
    return !text[strspn(text, " \t,;|\"")] || strncmp(text, "```", 3) == 0 ||
           (!text[strspn(text, " \t|+:-=")] && (strstr(text, "---") || strstr(text, "===")));
}

/** Read the next line that is not blank. Line ends inside quotes become spaces.
 *  @return 1; 0 at the end; -1 with the sheet's error */
static int read_line(struct pcs_line_reader *reader, struct pcs_line *line)
{
    do {
        int rc = pcs_line_reader_next(reader, '\0');
        const int number = reader->lines;
        if (rc < 0 || (rc == 0 && reader->length == 0))
            return rc;
        for (int i = 0; rc > 0 && i < QUOTED_LINES_MAX && ends_inside_quotes(reader->text); i++)
            rc = pcs_line_reader_next(reader, ' ');
        if (rc < 0)
            return -1;
        *line = (struct pcs_line){reader->text, number, false, rc == 0};
    } while (is_blank_line(line->text));

    char *first = line->text;
    while (*first == ' ' || *first == '\t')
        first++;
    line->is_comment = *first == '#' && !pcs_cell_is_error(first);
    if (line->is_comment)
        line->text = first + 1;
    return 1;
}

/* @return 1; 0 if the sample is the whole file; -1 */
static int read_sample(struct reading *r)
{
    size_t bytes = 0;

    while (r->sample_n < SAMPLE_LINES && (bytes < SAMPLE_BYTES || r->sample_n < SAMPLE_LINES_MIN)) {
        struct pcs_line line;
        const int rc = read_line(&r->reader, &line);
        if (rc <= 0)
            return rc;
        if (line.is_comment && 4 * r->sample_n > SAMPLE_LINES &&
            r->sample[r->sample_n - 1].is_comment)
            free(r->sample[--r->sample_n].text); /* a long comment must not fill the sample */
        line.text = pcs_text_copy(line.text);
        bytes += line.is_comment ? 0 : strlen(line.text);
        r->sample[r->sample_n++] = line;
    }
    return 1;
}

static int split(struct reading *r, const struct pcs_line *line, char separator)
{
    pcs_fields_split(&r->fields, line->text, separator);
    if (r->fields.open_quote)
        return pcs_sheet_refuse_at(r->sheet, line->number, r->fields.open_quote,
                                   "quotes that do not end in this line, expected a second quote");
    return 0;
}

static void keep_preamble(struct reading *r)
{
    size_t size;
    FILE *out = pcs_memory_stream_open(&r->sheet->preamble, &size);

    for (int i = 0; i < r->layout.first_row; i++) {
        if (r->sample[i].is_comment || (i != r->layout.header && i != r->layout.units))
            fprintf(out, "%s\n", r->sample[i].text);
    }
    fclose(out);
}

static int append_units(struct reading *r)
{
    if (split(r, &r->sample[r->layout.units], r->layout.separator) < 0)
        return -1;
    for (int i = 0; i < r->fields.n && i < r->sheet->columns_n; i++) {
        const char *unit = r->fields.texts[i];
        if (!strchr(unit, 's'))
            continue;
        [[gnu::cleanup(pcs_free)]] char *name =
            pcs_text_format("%s (%s)", r->sheet->columns[i].name, unit);
        pcs_sheet_rename(r->sheet, i, name);
    }
    return 0;
}

static int add_columns(struct reading *r)
{
    struct pcs_sheet *sheet = r->sheet;
    const int first = r->layout.header >= 0 ? r->layout.header : r->layout.first_row;

    sheet->separator = r->layout.separator;
    sheet->has_header = r->layout.header >= 0;
    if (first >= r->sample_n)
        return 0;
    if (split(r, &r->sample[first], r->layout.header_separator) < 0)
        return -1;
    sheet->header_is_comment = r->sample[first].is_comment;
    sheet->header_line = r->sample[first].number;
    sheet->header_end = r->fields.end;
    for (int i = 0; i < r->fields.n; i++) {
        char number[16];
        snprintf(number, sizeof number, "%d", i + 1);
        if (pcs_sheet_add_column(sheet, sheet->has_header ? r->fields.texts[i] : number) < 0)
            return -1;
    }
    r->required = r->fields.filled;
    return r->layout.units >= 0 ? append_units(r) : 0;
}

static bool repeats(const struct reading *r, int sampled, const struct pcs_line *line)
{
    return sampled >= 0 && *r->sample[sampled].text == *line->text &&
           strcmp(r->sample[sampled].text, line->text) == 0;
}

/* A message or a footer has one field, where rows have several. */
static bool is_message(const struct reading *r)
{
    struct pcs_cell_number number;

    return r->sheet->is_log && r->required > 1 && r->fields.filled == 1 &&
           !pcs_cell_read_number(r->fields.texts[0], &number) &&
           (r->fields.n == 1 || strchr(r->fields.texts[0], ' '));
}

static int remember(int *first_line, const struct pcs_line *line)
{
    if (*first_line == 0)
        *first_line = line->number;
    return 0;
}

static int add_row(struct reading *r, const struct pcs_line *line)
{
    struct pcs_sheet *sheet = r->sheet;
    const struct pcs_fields *fields = &r->fields;

    if (repeats(r, r->layout.header, line) || repeats(r, r->layout.units, line))
        return remember(&sheet->repeated_line, line);
    if (line->is_comment)
        return 0;
    if (split(r, line, sheet->separator) < 0)
        return -1;
    if (is_message(r))
        return remember(&sheet->message_line, line);
    if (fields->filled > sheet->columns_n)
        return pcs_sheet_refuse_at(sheet, line->number, fields->offsets[sheet->columns_n],
                                   "more fields than the header has columns, expected %d",
                                   sheet->columns_n);
    if (fields->n < r->required && sheet->is_log && line->is_unterminated)
        return remember(&sheet->cut_line, line);
    if (fields->n < r->required && !sheet->has_short_rows &&
        !(sheet->is_log && pcs_cell_is_summary(fields->texts[0])))
        return pcs_sheet_refuse_at(sheet, line->number, fields->end,
                                   "%d field%s, expected %d as in the header", fields->n,
                                   fields->n == 1 ? "" : "s", r->required);
    sheet->is_unterminated = line->is_unterminated;
    int rc = pcs_sheet_add_row(sheet, line->number);
    for (int i = 0; rc == 0 && i < fields->n && i < sheet->columns_n; i++)
        rc = pcs_sheet_set(sheet, i, fields->texts[i], fields->offsets[i]);
    return rc;
}

static int read_rows(struct reading *r)
{
    struct pcs_line line;
    int rc = read_sample(r);

    if (rc < 0)
        return -1;
    r->layout = pcs_sheet_find_layout(r->sample, r->sample_n);
    keep_preamble(r);
    if (add_columns(r) < 0)
        return -1;
    for (int i = r->layout.first_row; i < r->sample_n; i++) {
        if (add_row(r, &r->sample[i]) < 0)
            return -1;
    }
    while (rc > 0 && (rc = read_line(&r->reader, &line)) > 0) {
        if (add_row(r, &line) < 0)
            return -1;
    }
    return rc;
}

/* Separators at the ends of the lines leave columns without names and values. */
static void drop_trailing_columns(struct pcs_sheet *sheet, int required)
{
    for (; sheet->columns_n > required; sheet->columns_n--) {
        struct pcs_sheet_column *last = &sheet->columns[sheet->columns_n - 1];
        if (last->numbers + last->texts > 0)
            return;
        pcs_sheet_column_fini(last);
    }
}

int pcs_sheet_read(struct pcs_sheet *sheet, FILE *in)
{
    struct reading r = {.sheet = sheet,
                        .reader = {.in = in, .name = sheet->file, .error = sheet->error}};
    const int rc = read_rows(&r);

    drop_trailing_columns(sheet, sheet->rows > 1 ? r.required : sheet->columns_n);
    sheet->end_line = r.reader.lines;
    for (int i = 0; i < r.sample_n; i++)
        free(r.sample[i].text);
    free(r.reader.text);
    pcs_fields_fini(&r.fields);
    return rc;
}
