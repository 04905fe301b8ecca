#include "sim/base/text/growing_string.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#define CAPACITY_MIN 32

const char *pcs_string_text(const struct pcs_string *string)
{
    if (string->failed)
        return "(out of memory)";
    return string->bytes ? string->bytes : "";
}

static bool make_room(struct pcs_string *string, size_t more)
{
    const size_t needed = string->length + more + 1;
    size_t capacity = string->capacity > 0 ? string->capacity : CAPACITY_MIN;

    if (needed <= string->capacity)
        return true;
    while (capacity < needed)
        capacity *= 2;
    char *bytes = realloc(string->bytes, capacity);
    if (!bytes)
        return false;
    string->bytes = bytes;
    string->capacity = capacity;
    return true;
}

void pcs_string_add_list(struct pcs_string *string, const char *format, va_list arguments)
{
    va_list again;

    va_copy(again, arguments);
    const int length = vsnprintf(NULL, 0, format, again);
    va_end(again);
    if (length == 0 || string->failed)
        return;
    if (length < 0 || !make_room(string, (size_t)length) ||
        vsnprintf(string->bytes + string->length, (size_t)length + 1, format, arguments) != length)
        string->failed = true;
    else
        string->length += (size_t)length;
}

void pcs_string_add(struct pcs_string *string, const char *format, ...)
{
    va_list arguments;

    va_start(arguments, format);
    pcs_string_add_list(string, format, arguments);
    va_end(arguments);
}

void pcs_string_add_bytes(struct pcs_string *string, const char *bytes, size_t n)
{
    string->failed = string->failed || !make_room(string, n);
    if (string->failed)
        return;
    memcpy(string->bytes + string->length, bytes, n);
    string->length += n;
    string->bytes[string->length] = '\0';
}

void pcs_string_set(struct pcs_string *string, const char *format, ...)
{
    struct pcs_string replacement = {.failed = string->failed};
    va_list arguments;

    va_start(arguments, format);
    pcs_string_add_list(&replacement, format, arguments);
    va_end(arguments);
    free(string->bytes);
    *string = replacement;
}

const char *pcs_string_separator(const struct pcs_string *string, const char *separator)
{
    return string->length > 0 ? separator : "";
}

int pcs_string_fini(struct pcs_string *string)
{
    const bool failed = string->failed;

    free(string->bytes);
    *string = (struct pcs_string){0};
    return failed ? -1 : 0;
}

void pcs_string_fini_written(struct pcs_string *string, FILE *out)
{
    if (pcs_string_fini(string) == 0)
        return;
    /* C cannot set the indicator directly, but reading from an output stream does. */
    (void)fgetc(out);
    errno = ENOMEM;
}
