/*
 * The rows of one of our CSV files: which lines count, and when one is whole.
 */
#include <errno.h>
#include <string.h>

#include "sim/base/csv/csv.h"

/** @return the one of , ; tab that is most frequent in the line, outside of quotes */
static char find_separator(const char *line)
{
    static const char separators[] = ",;\t";
    int counts[3] = {}, best = 0;
    bool is_quoted = false;

    for (const char *c = line; *c; c++) {
        const char *found = is_quoted ? NULL : strchr(separators, *c);
        is_quoted ^= *c == '"';
        if (found && ++counts[found - separators] > counts[best])
            best = (int)(found - separators);
    }
    return separators[best];
}

/** @return 1; 0 at the end; -1 */
static int read_line(struct pcs_csv_reader *reader, char joint)
{
    struct pcs_line_reader *lines = &reader->lines;
    const int rc = pcs_line_reader_next(lines, joint);

    reader->line = joint ? reader->line : lines->lines;
    if (rc < 0 && ferror(lines->in) && errno != EBADMSG)
        return pcs_error_system(reader->error, errno, "%s", reader->name);
    reader->lacks_line_end = rc == 0;
    if (rc < 0 || (rc == 0 && lines->length == 0))
        return rc;
    if (rc > 0 || reader->is_resaved)
        return 1;
    return pcs_csv_reader_refuse_column(
        reader, 1 + pcs_count_characters(lines->text, lines->text + lines->length),
        "cut off: the last line has no line feed, expected a complete file");
}

static int split(struct pcs_csv_reader *reader)
{
    const struct pcs_line_reader *lines = &reader->lines;
    struct pcs_fields *split = &reader->split;

    if (!reader->separator)
        reader->separator = find_separator(lines->text);
    for (size_t start = 0;;) {
        /* Only a line with a quote can end a field that an earlier line has left open. */
        if (start == 0 || strchr(lines->text + start, '"'))
            pcs_fields_split(split, lines->text, reader->separator);
        if (!split->open_quote)
            break;
        if (!reader->is_resaved || reader->lacks_line_end)
            return pcs_csv_reader_refuse_column(
                reader, split->open_quote,
                "quotes that do not end in this line, expected a second quote");
        start = lines->length;
        if (read_line(reader, '\n') < 0)
            return -1;
    }
    reader->fields = split->texts;
    reader->fields_n = split->n;
    return 1;
}

/* A user's note in the first column may begin with # as well. */
static bool is_comment(const struct pcs_csv_reader *reader, const char *first)
{
    int fields_n = 1;

    if (*first != '#')
        return false;
    for (const char *c = reader->lines.text; *c; c++)
        fields_n += *c == reader->separator;
    return !reader->has_notes_first || fields_n < reader->width;
}

int pcs_csv_reader_line(struct pcs_csv_reader *reader)
{
    for (;;) {
        const int rc = read_line(reader, '\0');
        if (rc <= 0)
            return rc;
        const char *first = reader->lines.text + strspn(reader->lines.text, " \t,;");
        if (*first && !is_comment(reader, first))
            return split(reader);
    }
}
