/*
 * Lists of words.
 */
#define _GNU_SOURCE /* vasprintf */
#include "sim/base/text/words.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"

void pcs_words_add(struct pcs_words *words, const char *format, ...)
{
    char *word = NULL;
    va_list arguments;

    va_start(arguments, format);
    int length = vasprintf(&word, format, arguments);
    va_end(arguments);
    words->items =
        pcs_or_exit(reallocarray(words->items, (size_t)words->items_n + 2, sizeof *words->items));
    words->items[words->items_n++] = pcs_or_exit(length < 0 ? NULL : word);
    words->items[words->items_n] = NULL;
}

void pcs_words_add_lines(struct pcs_words *words, const char *text)
{
    while (text && *text) {
        const int length = (int)strcspn(text, "\n");
        if (length > 0)
            pcs_words_add(words, "%.*s", length, text);
        text += length + (text[length] == '\n');
    }
}

void pcs_words_fini(struct pcs_words *words)
{
    for (int i = 0; i < words->items_n; i++)
        free(words->items[i]);
    free(words->items);
    *words = (struct pcs_words){0};
}
