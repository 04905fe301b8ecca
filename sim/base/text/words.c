/*
 * Lists of words.
 */
#define _GNU_SOURCE /* vasprintf */
#include "sim/base/text/words.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void pcs_words_add(struct pcs_words *words, const char *format, ...)
{
    char *word = NULL;
    va_list arguments;

    va_start(arguments, format);
    int length = vasprintf(&word, format, arguments);
    va_end(arguments);
    if (length < 0) {
        words->failed = true;
        return;
    }
    char **items = realloc(words->items, ((size_t)words->items_n + 2) * sizeof *items);
    if (!items) {
        words->failed = true;
        free(word);
        return;
    }
    items[words->items_n++] = word;
    items[words->items_n] = NULL;
    words->items = items;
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
