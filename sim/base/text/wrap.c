#define _GNU_SOURCE /* wcwidth */
#include "sim/base/text/wrap.h"

#include <ctype.h>
#include <errno.h>
#include <string.h>
#include <wchar.h>

#define HANGING_INDENT 2

/* The last column of a list needs this much room to be continued below itself. */
#define LAST_COLUMN_MIN 30

int pcs_text_width(const char *text, const char *end)
{
    const int earlier = errno;
    int width = 0;

    for (; text < end; text++) {
        wchar_t character = 0;
        if (((unsigned char)*text & 0xc0) == 0x80) /* This byte continues a character of UTF-8. */
            continue;
        if (!isascii(*text))
            mbrtowc(&character, text, (size_t)(end - text), &(mbstate_t){});
        width += character && wcwidth(character) >= 0 ? wcwidth(character) : 1;
    }
    errno = earlier;
    return width;
}

void pcs_text_print(const char *text, const char *end, FILE *out)
{
    for (; text < end; text++)
        fputc((unsigned char)*text < ' ' ? '?' : *text, out);
}

static const char *skip_blanks(const char *text, const char *end)
{
    while (text < end && *text == ' ')
        text++;
    return text;
}

static bool starts_with(const char *text, const char *end, const char *prefix)
{
    return (size_t)(end - text) >= strlen(prefix) && memcmp(text, prefix, strlen(prefix)) == 0;
}

/** @return the character that closes the quote or brace at @p opening, or else @p opening */
static const char *find_closing(const char *opening, const char *end)
{
    const int closing = *opening == '{' ? '}' : *opening;
    int depth = 1;

    for (const char *c = opening + 1; c < end; c++) {
        depth += *c == closing ? -1 : *c == *opening;
        if (depth == 0)
            return c;
    }
    return opening;
}

/** A percent sign stays with its number. @param quotes  the characters that protect blanks */
static const char *end_of_word(const char *word, const char *end, const char *quotes)
{
    const char *c = word;

    for (; c < end && (*c != ' ' || starts_with(c, end, " %")); c++) {
        if (*c && strchr(quotes, *c) && (c == word || !isalnum((unsigned char)c[-1])))
            c = find_closing(c, end);
    }
    return c;
}

static bool is_option(const char *word, const char *end)
{
    return end - word > 1 && *word == '-' && (word[1] == '-' || isalpha((unsigned char)word[1]));
}

/** A phrase is a word, quoted text, or a series of options, each with the word that follows it. */
static const char *end_of_phrase(const char *word, const char *end)
{
    const bool has_options = is_option(word, end);

    for (;;) {
        const char *after = end_of_word(word, end, "`'\"{");
        if (!has_options || after == end || strchr(",;:.", after[-1]) ||
            !(is_option(word, end) || is_option(after + 1, end)))
            return after;
        word = skip_blanks(after, end);
    }
}

static const char *end_of_unit(const char *text, const char *end, struct pcs_wrap wrap)
{
    const char *word = skip_blanks(text, end);

    if (!wrap.keeps_commands)
        return end_of_word(word, end, "");
    const char *after = end_of_phrase(word, end);
    return pcs_text_width(word, after) <= wrap.width - wrap.indent ? after
                                                                   : end_of_word(word, end, "`");
}

const char *pcs_wrap_find_break(const char *text, const char *end, struct pcs_wrap wrap)
{
    const char *fitting = end_of_unit(text, end, wrap);

    while (fitting < end) {
        const char *longer = end_of_unit(fitting, end, wrap);
        if (wrap.start + pcs_text_width(text, longer) > wrap.width)
            break;
        fitting = longer;
    }
    return fitting;
}

int pcs_wrap_paragraph(const char *text, struct pcs_wrap wrap, FILE *out)
{
    const char *end = text + strlen(text);
    int lines = 0;

    for (text = skip_blanks(text, end); text < end; lines++) {
        const char *after = pcs_wrap_find_break(text, end, wrap);
        if (out) {
            fprintf(out, "%*s", lines > 0 ? wrap.indent : 0, "");
            pcs_text_print(text, after, out);
            fputc('\n', out);
        }
        text = skip_blanks(after, end);
        wrap.start = wrap.indent;
    }
    return lines;
}

static int find_indent(const char *line, const char *end, int width)
{
    const char *first = skip_blanks(line, end);
    int indent = (int)(first - line) + HANGING_INDENT;

    for (const char *c = first; c < end && c - line <= width - LAST_COLUMN_MIN; c++) {
        if (c - first > 2 && *c != ' ' && starts_with(c - 2, end, "  "))
            indent = pcs_text_width(line, c);
    }
    return indent;
}

static void wrap_line(const char *line, const char *end, int width, FILE *out)
{
    struct pcs_wrap wrap = {width, 0, find_indent(line, end, width), true};

    while (line < end) {
        const char *after = pcs_wrap_find_break(line, end, wrap);
        fprintf(out, "%s%*s%.*s", wrap.start > 0 ? "\n" : "", wrap.start, "", (int)(after - line),
                line);
        line = skip_blanks(after, end);
        wrap.start = wrap.indent;
    }
}

void pcs_wrap_lines(const char *text, size_t length, int width, FILE *out)
{
    for (const char *end = text + length; text < end;) {
        const char *feed = memchr(text, '\n', (size_t)(end - text));
        wrap_line(text, feed ? feed : end, width, out);
        if (!feed)
            return;
        fputc('\n', out);
        text = feed + 1;
    }
}
