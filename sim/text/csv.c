#define _GNU_SOURCE /* strchrnul() */
#include "sim/text/csv.h"

#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <math.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "sim/text/array.h"

#define BYTE_ORDER_MARK "\xef\xbb\xbf"
/* Bytes: far above any file with a column for each rank, and far below all memory. */
#define LINE_BYTES_MAX ((size_t)64 << 20)

void pcs_csv_reader_init(struct pcs_csv_reader *reader, FILE *in, const char *name,
                         const char *const *columns, int columns_n, struct pcs_error *error)
{
    *reader = (struct pcs_csv_reader){.in = in,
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
    free(reader->fields);
    free(reader->text);
}

/* ---- messages ----------------------------------------------------------------------------- */

int pcs_csv_reader_refuse_at(const struct pcs_csv_reader *reader, const char *at,
                             const char *format, ...)
{
    const struct pcs_source source = {.name = reader->name, .has_places = true};
    struct pcs_place place = {&source, (int)reader->line, 1};
    struct pcs_error what;
    va_list arguments;

    for (const char *c = reader->text; c < at; c++)
        place.column += (*c & 0xc0) != 0x80; /* others go on with a character of UTF-8 */
    va_start(arguments, format);
    vsnprintf(what.text, sizeof what.text, format, arguments);
    va_end(arguments);
    return pcs_error_at(reader->error, place, "%s", what.text);
}

int pcs_csv_reader_refuse_start(const struct pcs_csv_reader *reader, const char *what)
{
    return pcs_csv_reader_refuse_at(reader, reader->text, "%s", what);
}

int pcs_csv_reader_refuse(const struct pcs_csv_reader *reader, int column, const char *format, ...)
{
    const char *text = pcs_csv_reader_field(reader, column);
    struct pcs_error what;
    va_list arguments;

    va_start(arguments, format);
    vsnprintf(what.text, sizeof what.text, format, arguments);
    va_end(arguments);
    return pcs_csv_reader_refuse_at(reader, reader->position[column] < 0 ? reader->text : text,
                                    "%s is %s, %s", reader->columns[column],
                                    *text ? pcs_quote(text).text : "empty", what.text);
}

/** @return where a line ends that was split */
static const char *end_of(const struct pcs_csv_reader *reader)
{
    const char *last = reader->fields[reader->fields_n - 1];

    return last + strlen(last);
}

/* ---- lines -------------------------------------------------------------------------------- */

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
        return pcs_csv_reader_refuse_start(reader,
                                           "damaged or cut off, expected a whole gzip file");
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
        c = reader->is_resaved ? read_resaved(reader, &quoting) : getc_unlocked(reader->in);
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
    const char *first;

    do {
        const int rc = read_line(reader);
        if (rc <= 0)
            return rc;
        if (reader->line == 1 && strncmp(reader->text, BYTE_ORDER_MARK, 3) == 0)
            memmove(reader->text, reader->text + 3, strlen(reader->text) - 2);
        first = reader->text + strspn(reader->text, " \t\r,;");
    } while (!*first || is_comment(reader, first));
    return split(reader);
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

static int keep_names(struct pcs_csv_reader *reader)
{
    reader->names = calloc((size_t)reader->width, sizeof *reader->names);
    for (int i = 0; reader->names && i < reader->width; i++) {
        reader->names[i] = strdup(reader->fields[i]);
        if (!reader->names[i])
            return pcs_csv_reader_refuse_start(reader, "out of memory");
    }
    return reader->names ? 0 : pcs_csv_reader_refuse_start(reader, "out of memory");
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

int pcs_csv_reader_take_header(struct pcs_csv_reader *reader)
{
    reader->width = reader->fields_n;
    const int rc = find_columns(reader);
    for (int i = 0; i < reader->required_n && rc >= 0; i++) {
        if (reader->columns[i] && reader->position[i] < 0)
            return pcs_csv_reader_refuse_at(reader, end_of(reader), "no column %s in the header",
                                            reader->columns[i]);
    }
    return rc < 0 ? -1 : keep_names(reader);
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

/* ---- numbers: the whole field, in plain notation --------------------------------------------- */

/** A whole number without its sign; too large ones are UINT64_MAX. @return 0, or -1 */
static int read_digits(const struct pcs_csv_reader *reader, int column, uint64_t *value)
{
    const char *text = pcs_csv_reader_field(reader, column);
    char *end;

    text += *text == '-';
    *value = strtoull(text, &end, 10);
    if (reader->is_resaved && strcasestr(text, "e+")) { /* as spreadsheets write large numbers */
        const double number = strtod(text, NULL);
        if (number >= 0 && number < 0x1p63 && (double)(uint64_t)number >= number)
            *value = (uint64_t)strtod(text, &end);
    }
    return isdigit((unsigned char)*text) && !*end
               ? 0
               : pcs_csv_reader_refuse(reader, column, "expected a whole number");
}

int pcs_csv_read_unsigned(const struct pcs_csv_reader *reader, int column, uint64_t max,
                          uint64_t *value)
{
    uint64_t found = 0;

    errno = 0;
    if (read_digits(reader, column, &found) < 0)
        return -1;
    if (errno || found > max || (found > 0 && *pcs_csv_reader_field(reader, column) == '-'))
        return pcs_csv_reader_refuse(reader, column, "expected 0 to %" PRIu64, max);
    *value = found;
    return 0;
}

int pcs_csv_read_signed(const struct pcs_csv_reader *reader, int column, int64_t min, int64_t max,
                        int64_t *value)
{
    uint64_t found = 0;

    if (read_digits(reader, column, &found) < 0)
        return -1;
    const bool is_negative = *pcs_csv_reader_field(reader, column) == '-';
    *value = is_negative ? -(int64_t)(found & INT64_MAX) : (int64_t)(found & INT64_MAX);
    if (found > INT64_MAX || *value < min || *value > max)
        return pcs_csv_reader_refuse(reader, column, "expected %" PRId64 " to %" PRId64, min, max);
    return 0;
}

/** strtod() alone would also take blanks, hexadecimal digits, "nan" and "infinity". */
static bool is_decimal(const char *text, double *value)
{
    char *end;

    *value = strtod(text, &end);
    text += *text == '-' || *text == '+';
    return (isdigit((unsigned char)*text) || *text == '.') && tolower(text[1]) != 'x' && !*end;
}

const char *pcs_csv_parse_number(const char *text, double *value)
{
    if (!is_decimal(text, value))
        return "expected a number";
    if (*value < 0)
        return "expected a number that is not negative";
    return isinf(*value) ? "expected a smaller number" : NULL;
}

int pcs_csv_read_number(const struct pcs_csv_reader *reader, int column, double *value)
{
    const char *expected = pcs_csv_parse_number(pcs_csv_reader_field(reader, column), value);

    return expected ? pcs_csv_reader_refuse(reader, column, "%s", expected) : 0;
}

int pcs_csv_read_any_number(const struct pcs_csv_reader *reader, int column, double *value)
{
    const char *text = pcs_csv_reader_field(reader, column);

    if (is_decimal(text, value) || strcmp(text, "inf") == 0 || strcmp(text, "-inf") == 0)
        return 0;
    return pcs_csv_reader_refuse(reader, column, "expected a number");
}
