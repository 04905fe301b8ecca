#include "sim/scenario/keys/nearest.h"

#include <string.h>

/* Insertions, deletions and replacements that turn one word into the other (Levenshtein). */
static size_t distance(const char *a, const char *b)
{
    size_t row[PCS_WORD_MAX + 1];
    size_t b_length = strlen(b);

    for (size_t j = 0; j <= b_length; j++)
        row[j] = j;
    for (size_t i = 1; a[i - 1]; i++) {
        size_t diagonal = row[0];
        row[0] = i;
        for (size_t j = 1; j <= b_length; j++) {
            const size_t replaced = diagonal + (a[i - 1] != b[j - 1]);
            const size_t removed = (row[j] < row[j - 1] ? row[j] : row[j - 1]) + 1;
            diagonal = row[j];
            row[j] = replaced < removed ? replaced : removed;
        }
    }
    return row[b_length];
}

bool pcs_word_is_nearer(const char *word, const char *known, size_t *least)
{
    const size_t too_far = strlen(word) <= 4 ? 2 : 3; /* that is another word */

    if (strlen(word) > PCS_WORD_MAX || strlen(known) > PCS_WORD_MAX)
        return false;
    const size_t away = distance(word, known);
    if (away >= too_far || away >= *least)
        return false;
    *least = away;
    return true;
}
