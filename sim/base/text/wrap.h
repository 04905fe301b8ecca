/*
 * Breaks text into lines, between words. A word that is longer than a line stays whole.
 */
#ifndef PCS_TEXT_WRAP_H
#define PCS_TEXT_WRAP_H

#include <stdio.h>

/** The width of paragraphs and of the help, unless a terminal is narrower. */
#define PCS_TEXT_COLUMNS 80

struct pcs_wrap {
    int width;
    int start;  /**< the column in which the text starts */
    int indent; /**< of all further lines */
    /** Never break inside `backticks`. Quoted words, braces and a series of options with their
     *  values stay together if they fit a line. */
    bool keeps_commands;
};

/** @return the columns that the text up to @p end takes on a terminal */
int pcs_text_width(const char *text, const char *end);

/** Print the text up to @p end, with a question mark for each control character. */
void pcs_text_print(const char *text, const char *end, FILE *out);

/** @return the end of the first line, which has at least one word */
const char *pcs_wrap_find_break(const char *text, const char *end, struct pcs_wrap wrap);

/** Print a paragraph and a final line feed.
 *  @param out  NULL only counts. @return the number of lines, which is 0 for an empty text */
int pcs_wrap_paragraph(const char *text, struct pcs_wrap wrap, FILE *out);

/** Print lines, and break those that are too long, except in commands. The rest of a line is
 *  indented, in a list such as "  name   meaning" to its last column. */
void pcs_wrap_lines(const char *text, size_t length, int width, FILE *out);

#endif
