#define _GNU_SOURCE /* vasprintf */
#include "sim/base/text/allocate.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/array.h"

void *pcs_or_exit(void *memory)
{
    if (!memory)
        pcs_exit_without_memory();
    return memory;
}

void *pcs_try_allocate(size_t n, size_t size)
{
    return calloc(n > 0 ? n : 1, size);
}

void *pcs_allocate(size_t n, size_t size)
{
    return pcs_or_exit(pcs_try_allocate(n, size));
}

void pcs_free(void *address_of_pointer)
{
    void *memory;

    memcpy(&memory, address_of_pointer, sizeof memory);
    free(memory);
}

void *pcs_array_push(void *items, size_t n, size_t size)
{
    char *first = NULL;

    if (pcs_array_grow(items, n, size) == 0)
        memcpy(&first, items, sizeof first);
    return memset((char *)pcs_or_exit(first) + n * size, 0, size);
}

char *pcs_text_copy(const char *text)
{
    return pcs_or_exit(strdup(text));
}

char *pcs_text_format(const char *format, ...)
{
    va_list arguments;
    char *text;

    va_start(arguments, format);
    const int length = vasprintf(&text, format, arguments);
    va_end(arguments);
    return pcs_or_exit(length < 0 ? NULL : text);
}
