/*
 * The columns of a CSV file, and messages about its fields. csv_line.c reads the lines.
 */
#include "sim/base/csv/csv.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/csv/missing_columns.h"
#include "sim/base/text/allocate.h"

void pcs_csv_reader_init(struct pcs_csv_reader *reader, FILE *in, const char *name,
                         const char *const *columns, int columns_n, struct pcs_error *error)
{
    *reader = (struct pcs_csv_reader){.lines = {.in = in, .name = name, .error = error},
                                      .split.is_exact = true,
                                      .name = name,
                                      .error = error,
                                      .separator = ',',
                                      .columns_n = columns_n,
                                      .required_n = columns_n};
    for (int i = 0; i < columns_n; i++)
        reader->columns[i] = columns[i];
}

void pcs_csv_reader_fini(struct pcs_csv_reader *reader)
{
    for (int i = 0; reader->names && i < reader->width; i++)
        free(reader->names[i]);
    free(reader->names);
    pcs_fields_fini(&reader->split);
    free(reader->lines.text);
}

/* ---- messages ----------------------------------------------------------------------------- */

int pcs_csv_reader_refuse_column(const struct pcs_csv_reader *reader, int column, const char *what)
{
    const struct pcs_source source = {.name = reader->name, .has_places = true};

    return pcs_error_at(reader->error, (struct pcs_place){&source, reader->line, column}, "%s",
                        what);
}

int pcs_csv_reader_refuse_at(const struct pcs_csv_reader *reader, const char *at,
                             const char *format, ...)
{
    const struct pcs_fields *split = &reader->split;
    struct pcs_error what;
    va_list arguments;
    int i = split->n - 1;

    while (i > 0 && split->texts[i] > at)
        i--;
    va_start(arguments, format);
    pcs_error_set_list(&what, format, arguments);
    va_end(arguments);
    return pcs_csv_reader_refuse_column(
        reader, split->offsets[i] + pcs_count_characters(split->texts[i], at), what.text);
}

int pcs_csv_reader_refuse_start(const struct pcs_csv_reader *reader, const char *what)
{
    return pcs_csv_reader_refuse_column(reader, 1, what);
}

int pcs_csv_reader_refuse(const struct pcs_csv_reader *reader, int column, const char *format, ...)
{
    const char *text = pcs_csv_reader_field(reader, column);
    struct pcs_error what;
    va_list arguments;

    va_start(arguments, format);
    pcs_error_set_list(&what, format, arguments);
    va_end(arguments);
    return pcs_csv_reader_refuse_at(reader, reader->position[column] < 0 ? reader->fields[0] : text,
                                    "%s is %s, %s", reader->columns[column],
                                    *text ? pcs_quote(text).text : "empty", what.text);
}

/** @return where a line ends that was split */
static const char *end_of(const struct pcs_csv_reader *reader)
{
    const char *last = reader->fields[reader->fields_n - 1];

    return last + strlen(last);
}

/* ---- columns ------------------------------------------------------------------------------ */

/** Find the columns that are asked for among the names. @return how many there are, or -1 */
static int find_columns(struct pcs_csv_reader *reader)
{
    int found = 0;

    for (int i = 0; i < reader->columns_n; i++) {
        reader->position[i] = -1;
        for (int f = 0; reader->columns[i] && f < reader->width; f++) {
            if (strcmp(reader->fields[f], reader->columns[i]) != 0)
                continue;
            if (reader->position[i] >= 0)
                return pcs_csv_reader_refuse_at(reader, reader->fields[f],
                                                "second column %s, expected one",
                                                reader->columns[i]);
            reader->position[i] = f;
            found++;
        }
    }
    return found;
}

int pcs_csv_reader_header(struct pcs_csv_reader *reader)
{
    if (reader->width > 0)
        return 0;
    const int rc = pcs_csv_reader_line(reader);
    if (rc <= 0)
        return rc < 0 ? -1
                      : pcs_csv_reader_refuse_start(reader, "empty file, expected a header line");
    return pcs_csv_reader_take_header(reader);
}

void pcs_csv_restore_case(char *const *names, int n, const char *own)
{
    for (int i = 0; i < n; i++) {
        if (strcmp(names[i], own) == 0)
            return;
    }
    for (int i = 0; i < n; i++) {
        for (char *c = names[i]; *c; c++)
            *c = (char)tolower((unsigned char)*c);
    }
}

int pcs_csv_reader_take_header(struct pcs_csv_reader *reader)
{
    struct pcs_missing_columns missing = {.first = NULL};

    reader->width = reader->fields_n;
    const int rc = find_columns(reader);
    for (int i = 0; i < reader->required_n && rc >= 0; i++) {
        if (reader->columns[i] && reader->position[i] < 0)
            pcs_missing_columns_add(&missing, reader->columns[i]);
    }
    if (missing.first)
        return pcs_csv_reader_refuse_at(reader, end_of(reader), "no column %s in the header%s",
                                        missing.first, missing.others);
    if (rc < 0)
        return -1;
    reader->names = PCS_NEW(char *, reader->width);
    for (int i = 0; i < reader->width; i++)
        reader->names[i] = pcs_text_copy(reader->fields[i]);
    return 0;
}

int pcs_csv_reader_next(struct pcs_csv_reader *reader)
{
    if (pcs_csv_reader_header(reader) < 0)
        return -1;
    const int rc = pcs_csv_reader_line(reader);
    return rc <= 0 ? rc : pcs_csv_reader_check_width(reader);
}

int pcs_csv_reader_check_width(const struct pcs_csv_reader *reader)
{
    const int n = reader->fields_n, width = reader->width;

    if (n > width)
        return pcs_csv_reader_refuse_at(reader, reader->fields[width],
                                        "more fields than the header has columns, expected %d",
                                        width);
    if (n < width)
        return pcs_csv_reader_refuse_at(reader, end_of(reader),
                                        "%d field%s, expected %d as in the header", n,
                                        n == 1 ? "" : "s", width);
    return 1;
}

int pcs_csv_reader_find(const struct pcs_csv_reader *reader, const char *name)
{
    for (int i = 0; i < reader->width; i++) {
        if (strcmp(reader->names[i], name) == 0)
            return i;
    }
    return -1;
}

bool pcs_csv_reader_is_asked_for(const struct pcs_csv_reader *reader, int field)
{
    for (int i = 0; i < reader->columns_n; i++) {
        if (reader->position[i] == field)
            return true;
    }
    return false;
}

int pcs_csv_reader_column(const struct pcs_csv_reader *reader, const char *name)
{
    int i = 0;

    while (!reader->columns[i] || strcmp(reader->columns[i], name) != 0)
        i++;
    return i;
}

const char *pcs_csv_reader_field(const struct pcs_csv_reader *reader, int column)
{
    return reader->position[column] < 0 ? "" : reader->fields[reader->position[column]];
}
