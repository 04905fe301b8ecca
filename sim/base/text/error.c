/*
 * Messages about bad input.
 *
 * They quote what others wrote (file names, values), which can be of any length and hold any byte;
 * a message stays one line of readable length nevertheless.
 */
#define _GNU_SOURCE /* vasprintf */
#include "sim/base/text/error.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/utf8.h"

/* Bytes of a source's name that are shown: the end of a path matters more. */
#define NAME_SHOWN 400
/* The longest name of a file or a host is quoted whole. */
#define QUOTE_WHOLE 255
/* Of a longer value, so many bytes are shown at each end. */
#define QUOTE_END 30

static bool is_control(char c)
{
    return (unsigned char)c < 0x20 || c == 0x7f;
}

bool pcs_text_is_line(const char *text)
{
    while (!is_control(*text) && pcs_utf8_length(text) > 0)
        text += pcs_utf8_length(text);
    return !*text;
}

static void replace_controls(char *text)
{
    for (; *text; text++)
        *text = is_control(*text) ? '?' : *text;
}

static size_t start_of_character(const char *text, size_t i)
{
    for (int n = 0; n < 3 && ((unsigned char)text[i] & 0xc0) == 0x80; n++)
        i--;
    return i;
}

/* A message that does not fit loses its middle, because the cause usually follows a long path. */
__attribute__((format(printf, 3, 0))) static void
write_shortened(char *text, size_t size, const char *format, va_list arguments)
{
    const size_t kept = size / 2 - 8; /* bytes at each end */
    va_list again;
    char *whole;

    va_copy(again, arguments);
    const int length = vsnprintf(text, size, format, arguments);
    if (length >= (int)size)
        stpcpy(text + start_of_character(text, size - sizeof "..."), "...");
    if (length >= (int)size && vasprintf(&whole, format, again) >= 0) {
        snprintf(text, size, "%.*s...%s", (int)start_of_character(whole, kept), whole,
                 whole + start_of_character(whole, (size_t)length - kept));
        free(whole);
    }
    va_end(again);
}

void pcs_error_set_list(struct pcs_error *error, const char *format, va_list arguments)
{
    const int number = errno;

    write_shortened(error->text, sizeof error->text, format, arguments);
    error->failure = PCS_FAILURE_RUN;
    error->key = NULL;
    error->source = NULL;
    error->option_length = 0;
    errno = number;
}

int(pcs_error_set)(struct pcs_error *error, const char *format, ...)
{
    va_list arguments;

    va_start(arguments, format);
    pcs_error_set_list(error, format, arguments);
    va_end(arguments);
    return -1;
}

int(pcs_error_at)(struct pcs_error *error, struct pcs_place place, const char *format, ...)
{
    const char *name = place.source->name;
    const size_t length = strlen(name);
    const bool is_cut = length > NAME_SHOWN;
    va_list arguments;

    pcs_error_set(error, "%s%s", is_cut ? "..." : "", name + (is_cut ? length - NAME_SHOWN : 0));
    replace_controls(error->text);
    char *end = error->text + strlen(error->text);
    const char *limit = error->text + sizeof error->text;
    if (place.line > 0 && place.source->has_places)
        end += sprintf(end, ":%d:%d", place.line, place.column);
    end += sprintf(end, ": ");
    error->source = place.source;
    error->option_length = place.source->is_option ? (size_t)(end - error->text) : 0;
    va_start(arguments, format);
    write_shortened(end, (size_t)(limit - end), format, arguments);
    va_end(arguments);
    return -1;
}

int(pcs_error_system)(struct pcs_error *error, int number, const char *format, ...)
{
    struct pcs_error what;
    va_list arguments;

    va_start(arguments, format);
    pcs_error_set_list(&what, format, arguments);
    va_end(arguments);
    pcs_error_set(error, "%s: %s%s", what.text, strerror(number),
                  number == ENOMEM ? PCS_MEMORY_REMEDY : "");
    return pcs_error_blame(error, number);
}

int(pcs_error_memory)(struct pcs_error *error, const char *file)
{
    if (file)
        pcs_error_in(error, &(struct pcs_source){.name = file}, "out of memory" PCS_MEMORY_REMEDY);
    else
        pcs_error_set(error, "out of memory" PCS_MEMORY_REMEDY);
    return pcs_error_blame(error, ENOMEM);
}

int(pcs_error_prefix)(struct pcs_error *error, const char *format, ...)
{
    const struct pcs_error cause = *error;
    struct pcs_error words;
    va_list arguments;

    va_start(arguments, format);
    pcs_error_set_list(&words, format, arguments);
    va_end(arguments);
    pcs_error_set(error, "%s: %s", words.text, cause.text);
    error->failure = cause.failure;
    error->key = cause.key;
    return -1;
}

struct pcs_quoted pcs_quote(const char *text)
{
    struct pcs_quoted quoted;
    const size_t length = strlen(text);

    if (length <= QUOTE_WHOLE)
        snprintf(quoted.text, sizeof quoted.text, "\"%s\"", text);
    else
        snprintf(quoted.text, sizeof quoted.text, "\"%.*s...%s\"",
                 (int)start_of_character(text, QUOTE_END), text,
                 text + start_of_character(text, length - QUOTE_END));
    replace_controls(quoted.text);
    return quoted;
}
