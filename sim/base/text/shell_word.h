/*
 * Lines that a reader can paste into a shell.
 */
#ifndef PCS_TEXT_SHELL_WORD_H
#define PCS_TEXT_SHELL_WORD_H

#include <stdio.h>

/** Write a text as one word of a shell, in quotes only where it needs them. */
void pcs_shell_word_print(const char *text, FILE *out);

/** @return the same word, for free() */
char *pcs_shell_word(const char *text);

#endif
