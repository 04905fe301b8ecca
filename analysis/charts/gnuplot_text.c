/*
 * gnuplot substitutes macros (@) and commands (backquotes) before it parses a line, and mixed
 * quotes can confuse it about what is inside a string. These characters are therefore written as
 * octal escapes, which are resolved afterwards.
 */
#include "analysis/charts/gnuplot_text.h"

#include <limits.h>
#include <string.h>

#include "sim/base/text/utf8.h"

struct line {
    const char *end, *next;
    int length;
};

/** @return whether the next item of a list is a "key = value" that fits only the next line */
static bool needs_next_line(const char *item, int used, int length)
{
    const size_t size = strcspn(item, ","), room = (size_t)length - (item[size] == ',');

    return memchr(item, '=', size) && size <= room && (size_t)used + 1 + size > room;
}

/** A line ends at a space or after a punctuation mark, if its last two thirds have one. */
static struct line first_line(const char *text, int length)
{
    struct line whole = {text, text, 0}, broken = whole;

    while (*whole.end && whole.length < length) {
        const char last = *whole.end;
        const int bytes = pcs_utf8_length(whole.end);
        whole.next = whole.end += bytes ? bytes : 1;
        whole.length++;
        if (last == ',' && *whole.end == ' ' &&
            needs_next_line(whole.end + 1, whole.length, length))
            return (struct line){whole.end, whole.end + 1, whole.length};
        if (*whole.end == ' ')
            broken = (struct line){whole.end, whole.end + 1, whole.length};
        else if (strchr("-_/", last))
            broken = whole;
    }
    return *whole.end && broken.length > length / 3 ? broken : whole;
}

struct pcs_text_size pcs_gnuplot_measure(const char *text, int length)
{
    struct pcs_text_size size = {0, 0};

    do {
        const struct line line = first_line(text, length);
        size.length = line.length > size.length ? line.length : size.length;
        size.lines++;
        text = line.next;
    } while (*text);
    return size;
}

/** @param doubled  the characters that stand for themselves only when written twice */
static void put_line(const char *text, const char *end, const char *doubled, FILE *out)
{
    while (text < end) {
        const int length = pcs_utf8_length(text);
        if (strchr("@`\\", *text))
            fprintf(out, "\\%03o", (unsigned)*text);
        else if (*text == '"')
            fputs("\\\"", out);
        else if (length == 0 || (unsigned char)*text < 0x20 || *text == 0x7f)
            fputc('?', out);
        else
            fwrite(text, 1, (size_t)length, out);
        if (strchr(doubled, *text))
            fputc(*text, out);
        text += length ? length : 1;
    }
}

static void put_quoted(const char *text, int length, const char *doubled, FILE *out)
{
    fputc('"', out);
    while (*text) {
        const struct line line = first_line(text, length);
        put_line(text, line.end, doubled, out);
        text = line.next;
        fputs(*text ? "\\n" : "", out);
    }
    fputc('"', out);
}

void pcs_gnuplot_string(const char *text, FILE *out)
{
    put_quoted(text, INT_MAX, "", out);
}

void pcs_gnuplot_wrapped(const char *text, int length, FILE *out)
{
    put_quoted(text, length, "", out);
}

void pcs_gnuplot_tic_label(const char *text, int length, FILE *out)
{
    put_quoted(text, length, "%", out);
}
