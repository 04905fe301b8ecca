/*
 * Reads the lines of a CSV file and splits them into fields.
 */
#define _GNU_SOURCE /* strchrnul() */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/csv/csv.h"
#include "sim/base/system/stream.h"
#include "sim/base/text/utf8.h"

/* Bytes: far above any file with a column for each rank, and far below all memory. */
#define LINE_BYTES_MAX ((size_t)64 << 20)

/**
 * Take the quotes off a field (RFC 4180). Zeros fill the room that is left behind it, so that later
 * fields keep their places.
 *
 * @return where the rest of the line begins; NULL if the quotes do not end
 */
static char *unquote(char *field)
{
    char *to = field, *from = field + 1;

    while (*from != '"' || *++from == '"') {
        if (!*from)
            return NULL;
        *to++ = *from++;
    }
    memset(to, 0, (size_t)(from - to));
    return from;
}

static bool is_blank(const struct pcs_csv_reader *reader, char c)
{
    return c == ' ' || c == '\r' || (c == '\t' && reader->separator != '\t');
}

/** @return the one of , ; tab that is most frequent in the line, outside of quotes */
static char find_separator(const char *line)
{
    static const char separators[] = ",;\t";
    int counts[3] = {0}, best = 0;
    bool is_quoted = false;

    for (const char *c = line; *c; c++) {
        const char *found = is_quoted ? NULL : strchr(separators, *c);
        is_quoted ^= *c == '"';
        if (found && ++counts[found - separators] > counts[best])
            best = (int)(found - separators);
    }
    return separators[best];
}

/** Cut the line at the separators. @return 1, or -1 */
static int split(struct pcs_csv_reader *reader)
{
    char *start = reader->text;
    bool is_last = false;

    if (!reader->separator)
        reader->separator = find_separator(start);
    reader->has_quotes = false;
    for (reader->fields_n = 0; !is_last; reader->fields_n++) {
        while (is_blank(reader, *start))
            start++;
        if (reader->fields_n == reader->fields_room) {
            const int room = 2 * reader->fields_room + 16;
            char **fields = reallocarray(reader->fields, (size_t)room, sizeof *fields);
            if (!fields)
                return pcs_csv_reader_refuse_start(reader, "out of memory");
            reader->fields = fields;
            reader->fields_room = room;
        }
        reader->fields[reader->fields_n] = start;
        reader->has_quotes |= *start == '"';
        char *end = *start == '"' ? unquote(start) : start;
        if (!end)
            return pcs_csv_reader_refuse_at(
                reader, start, "quotes that do not end in this line, expected a second quote");
        end = strchrnul(end, reader->separator);
        is_last = *end == '\0';
        *end = '\0';
        for (char *c = end; c > start && is_blank(reader, c[-1]); c--)
            c[-1] = '\0';
        start = end + 1;
    }
    return 1;
}

/** Say why there is no line. @return 0 at the end of the file, or -1 */
static int end_file(struct pcs_csv_reader *reader)
{
    const struct pcs_source source = {.name = reader->name};

    if (feof(reader->in) && !ferror(reader->in))
        return 0;
    if (errno == EBADMSG)
        return pcs_csv_reader_refuse_start(reader, pcs_text_describe_error(errno));
    return pcs_error_in(reader->error, &source, "%s", strerror(errno));
}

/** Make room for more of a line. @return whether there is memory */
static bool make_room(struct pcs_csv_reader *reader)
{
    const size_t room = 2 * reader->text_room + 256;
    char *text = realloc(reader->text, room);

    if (!text)
        return false;
    reader->text = text;
    reader->text_room = room;
    return true;
}

static bool is_control(int c)
{
    return (c < 0x20 && c != '\t' && c != '\r') || c == 0x7f;
}

enum quoting { BEFORE_FIELD, UNQUOTED, QUOTED };

/** Read a character of a resaved file, in which all three kinds of line end become a line feed. */
static int read_resaved(struct pcs_csv_reader *reader, enum quoting *quoting)
{
    int c = getc_unlocked(reader->in);

    if (c == '\r') {
        const int next = getc_unlocked(reader->in);
        if (next != '\n')
            ungetc(next, reader->in);
        c = '\n';
    }
    if (c == '"' &&
        *quoting != UNQUOTED) /* A doubled quote closes the quotes and opens them again. */
        *quoting = *quoting == QUOTED ? BEFORE_FIELD : QUOTED;
    else if (*quoting != QUOTED && c != ' ')
        *quoting = c == reader->separator || (!reader->separator && strchr(",;\t", c))
                       ? BEFORE_FIELD
                       : UNQUOTED;
    return c;
}

/** Append printable ASCII to the @p n bytes of the line while it has room for one more.
 *  @return the first character that was not appended */
static int read_printable(const struct pcs_csv_reader *reader, size_t *n)
{
    const size_t last = reader->text_room > LINE_BYTES_MAX ? LINE_BYTES_MAX : reader->text_room - 1;
    FILE *in = reader->in;
    char *text = reader->text;
    size_t i = *n;
    int c;

    while ((c = getc_unlocked(in)) >= ' ' && c <= '~' && i < last)
        text[i++] = (char)c;
    *n = i;
    return c;
}

/** Read the next line, without its line feed. @return 1; 0 at the end; -1 */
static int read_line(struct pcs_csv_reader *reader)
{
    enum quoting quoting = BEFORE_FIELD;
    size_t n = 0;
    int c;

    reader->line += 1 + reader->inner_lines;
    reader->inner_lines = 0;
    for (;; n++) {
        if (n == reader->text_room && !make_room(reader))
            return pcs_csv_reader_refuse_start(reader, "out of memory");
        c = reader->is_resaved ? read_resaved(reader, &quoting) : read_printable(reader, &n);
        if ((c == '\n' && quoting != QUOTED) || c == EOF)
            break;
        if (c == '\n')
            reader->inner_lines++;
        else if (is_control(c))
            return pcs_csv_reader_refuse_at(reader, reader->text + n,
                                            "control character, expected a text file");
        if (n == LINE_BYTES_MAX)
            return pcs_csv_reader_refuse_start(reader, "line too long, expected at most 64 MiB");
        reader->text[n] = (char)c;
    }
    reader->text[n] = '\0';
    if (c == EOF && (n == 0 || ferror(reader->in)))
        return end_file(reader);
    reader->lacks_line_end = c == EOF;
    if (c == '\n' || reader->is_resaved)
        return 1;
    return pcs_csv_reader_refuse_at(
        reader, reader->text + n,
        "cut off: the last line has no line feed, expected a complete file");
}

/* A user's note in the first column may begin with # as well. */
static bool is_comment(const struct pcs_csv_reader *reader, const char *first)
{
    int fields_n = 1;

    if (*first != '#')
        return false;
    for (const char *c = reader->text; *c; c++)
        fields_n += *c == reader->separator;
    return !reader->has_notes_first || fields_n < reader->width;
}

int pcs_csv_reader_line(struct pcs_csv_reader *reader)
{
    for (;;) {
        const int rc = read_line(reader);
        if (rc <= 0)
            return rc;
        if (reader->line == 1 && pcs_utf8_mark_length(reader->text) > 0)
            memmove(reader->text, reader->text + 3, strlen(reader->text) - 2);
        const char *first = reader->text + strspn(reader->text, " \t\r,;");
        if (is_comment(reader, first))
            reader->has_remarks = true;
        else if (*first)
            return split(reader);
    }
}
