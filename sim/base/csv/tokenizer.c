#define _GNU_SOURCE /* reallocarray() in glibc 2.28 */
#include "sim/base/csv/tokenizer.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/csv/cell.h"
#include "sim/base/system/stream.h"
#include "sim/base/text/allocate.h"

#define NO_BREAK_SPACE "\xc2\xa0"
#define LINE_BYTES_MAX ((size_t)64 << 20)

static int refuse(const struct pcs_line_reader *reader, int column, const char *what)
{
    const struct pcs_source source = {.name = reader->name, .has_places = true};

    return pcs_error_at(reader->error, (struct pcs_place){&source, reader->lines, column}, "%s",
                        what);
}

static int grow(struct pcs_line_reader *reader)
{
    const size_t room = reader->room ? 2 * reader->room : 256;

    if (room > LINE_BYTES_MAX)
        return refuse(reader, 1, "line too long, expected at most 64 MiB");
    reader->text = pcs_or_exit(realloc(reader->text, room));
    reader->room = room;
    return 0;
}

/* @return the next byte, which stays unread, or EOF */
static int peek(struct pcs_line_reader *reader)
{
    if (reader->next == reader->end) {
        reader->next = 0;
        reader->end = fread(reader->block, 1, sizeof reader->block - 1, reader->in);
        reader->block[reader->end] = '\0';
    }
    return reader->end > 0 ? (unsigned char)reader->block[reader->next] : EOF;
}

static bool is_text(int c)
{
    return c >= ' ' ? c != 0x7f : c == '\t';
}

int pcs_line_reader_next(struct pcs_line_reader *reader, char joint)
{
    size_t n = joint ? reader->length : 0;
    int c;

    if (joint)
        reader->text[n++] = joint;
    reader->lines += reader->lines < INT_MAX;
    do {
        const char *start = reader->block + reader->next;
        size_t run = 0;
        while (is_text((unsigned char)start[run]))
            run++;
        while (n + run >= reader->room) {
            if (grow(reader) < 0)
                return -1;
        }
        memcpy(reader->text + n, start, run);
        n += run;
        reader->next += run;
    } while (is_text(c = peek(reader)));
    reader->next += c != EOF;
    reader->text[n] = '\0';
    reader->length = n;
    if (c == '\r') {
        if (peek(reader) == '\n')
            reader->next++;
        return 1;
    }
    if (c == EOF && ferror(reader->in))
        return refuse(reader, 1, pcs_text_describe_error(errno));
    if (c != '\n' && c != EOF)
        return refuse(reader, 1 + pcs_count_characters(reader->text, reader->text + n),
                      "control character, expected a text file");
    return c == '\n';
}

/* ---- fields ---- */

/* @return the bytes of the blank at @p text, or 0 */
static size_t blank_length(const char *text, char separator, bool is_exact)
{
    if (*text == ' ' || (*text == '\t' && separator != '\t'))
        return 1;
    return !is_exact && text[0] == NO_BREAK_SPACE[0] && text[1] == NO_BREAK_SPACE[1] ? 2 : 0;
}

static const char *skip_blanks(const char *text, char separator, bool is_exact)
{
    for (size_t length; (length = blank_length(text, separator, is_exact)) > 0;)
        text += length;
    return text;
}

/* Between blanks, a unit belongs to the field before it: "time (ms)", "412 ms". */
static bool is_unit_next(const char *field, const char *text)
{
    const bool has_bracket = text[1] == '(' || text[1] == '[';
    const char *start = text + 1 + has_bracket;
    char word[16];
    int exponent;

    if ((unsigned char)*start <= '9')
        return false;
    snprintf(word, sizeof word, "%.*s", (int)strcspn(start, " \t)]"), start);
    return (has_bracket || (*field >= '0' && *field <= '9')) && pcs_cell_read_unit(word, &exponent);
}

/* Copy one field without its quotes and trailing blanks. @return its end in the line, or NULL if
 * its quotes are not closed */
static const char *copy_field(const char *field, char separator, bool is_exact, char **to)
{
    const char *from = field;
    char *out = *to;

    if (*from == '"') {
        from = is_exact ? from + 1 : skip_blanks(from + 1, ' ', false);
        for (; *from != '"' || *++from == '"'; from++) {
            if (!*from) {
                *out = '\0';
                return NULL;
            }
            *out++ = *from;
        }
    }
    const char *const kept = is_exact ? out : *to;
    while (*from && (separator == ' ' ? (*from != ' ' && *from != '\t') || is_unit_next(field, from)
                                      : *from != separator))
        *out++ = *from++;
    for (*out = '\0'; out > kept; *out = '\0') {
        if (out[-1] == ' ' || out[-1] == '\t')
            out--;
        else if (out - kept >= 2 && blank_length(out - 2, separator, is_exact) == 2)
            out -= 2;
        else
            break;
    }
    *to = out + 1;
    return from;
}

int pcs_count_characters(const char *from, const char *to)
{
    int n = 0;

    for (; from < to; from++)
        n += (*from & 0xc0) != 0x80;
    return n;
}

static void reserve(struct pcs_fields *fields, size_t size)
{
    if (size > fields->buffer_room) {
        free(fields->buffer);
        fields->buffer_room = 2 * size;
        fields->buffer = pcs_or_exit(malloc(fields->buffer_room));
    }
}

static void add_room(struct pcs_fields *fields)
{
    const size_t room = 2 * (size_t)fields->room + 16;

    fields->texts = pcs_or_exit(reallocarray(fields->texts, room, sizeof *fields->texts));
    fields->offsets = pcs_or_exit(reallocarray(fields->offsets, room, sizeof *fields->offsets));
    fields->room = (int)room;
}

/* The fast path for lines of ASCII without quotes and blanks. @return whether the line is one */
static bool split_plain(struct pcs_fields *fields, const char *line, size_t length, char separator)
{
    char *const start = memcpy(fields->buffer, line, length + 1);
    int n = 0, filled = 0;

    for (char *c = start; n < fields->room; *c++ = '\0') {
        char *field = c;
        while ((signed char)*c > '"' && *c != separator)
            c++;
        fields->texts[n] = field;
        fields->offsets[n++] = (int)(field - start) + 1;
        filled = c > field ? n : filled;
        if (*c == separator)
            continue;
        fields->n = n;
        fields->filled = filled;
        fields->end = (int)length + 1;
        return *c == '\0';
    }
    return false;
}

void pcs_fields_split(struct pcs_fields *fields, const char *line, char separator)
{
    const size_t length = strlen(line);

    reserve(fields, length + 2);
    fields->open_quote = 0;
    fields->has_quotes = false;
    if (separator != ' ' && *line != '|' && split_plain(fields, line, length, separator))
        return;
    const char *next = skip_blanks(line, separator, fields->is_exact);
    next += separator == '|' && *next == '|'; /* the left border of a Markdown table */
    char *to = fields->buffer;
    fields->n = fields->filled = 0;
    fields->end = 1;
    while (fields->n <= PCS_FIELDS_MAX) {
        next = skip_blanks(next, separator, fields->is_exact);
        if (fields->n == fields->room)
            add_room(fields);
        const int offset = fields->offsets[fields->n] =
            fields->end + pcs_count_characters(line, next);
        const char *text = fields->texts[fields->n++] = to;
        fields->has_quotes |= *next == '"';
        line = copy_field(next, separator, fields->is_exact, &to);
        fields->filled = *text ? fields->n : fields->filled;
        if (!line) {
            fields->open_quote = offset;
            break;
        }
        fields->end = offset + pcs_count_characters(next, line);
        if (!*line)
            break;
        next = line + 1;
    }
}

void pcs_fields_fini(struct pcs_fields *fields)
{
    free(fields->texts);
    free(fields->offsets);
    free(fields->buffer);
}
