/*
 * Which word was meant: for messages about misspelt ones.
 */
#ifndef PCS_SCENARIO_KEYS_NEAREST_H
#define PCS_SCENARIO_KEYS_NEAREST_H

#include <stdbool.h>
#include <stddef.h>

/** Bytes of the longest word that can be near another. */
#define PCS_WORD_MAX 32
/** No word has been near so far. */
#define PCS_WORD_FAR ((size_t)-1)

/**
 * Whether @p known may be meant by @p word, and more so than the words before it.
 *
 * @param least  how far the nearest word so far is away; PCS_WORD_FAR before the first
 */
bool pcs_word_is_nearer(const char *word, const char *known, size_t *least);

#endif
