/*
 * Comparisons of texts that the C library lacks.
 */
#ifndef PCS_TEXT_COMPARE_H
#define PCS_TEXT_COMPARE_H

#include <string.h>

static inline bool pcs_starts_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

/** @param text  may be NULL, which equals nothing */
static inline bool pcs_is_same_text(const char *text, const char *other)
{
    return text && strcmp(text, other) == 0;
}

/** @param words  ended by NULL */
static inline bool pcs_is_among(const char *text, const char *const *words)
{
    while (*words && strcmp(text, *words) != 0)
        words++;
    return *words;
}

#endif
