/*
 * A list of words that grows, such as a command line.
 */
#ifndef PCS_TEXT_WORDS_H
#define PCS_TEXT_WORDS_H

/** Zero-initialised it is empty. */
struct pcs_words {
    char **items; /**< ended by NULL once there is one; owned */
    int items_n;
};

/** Append a word made like printf() does. */
void pcs_words_add(struct pcs_words *words, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/** Append each line of @p text that is not empty. The text may be NULL. */
void pcs_words_add_lines(struct pcs_words *words, const char *text);

void pcs_words_fini(struct pcs_words *words);

#endif
