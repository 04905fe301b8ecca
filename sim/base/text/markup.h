/*
 * Text that stays text in a document. Control characters become blanks, so it keeps to one line.
 */
#ifndef PCS_TEXT_MARKUP_H
#define PCS_TEXT_MARKUP_H

#include <stdio.h>

void pcs_markdown_put_text(const char *text, FILE *out);

/** The result needs no package. Characters beyond ASCII stay as they are. */
void pcs_latex_put_text(const char *text, FILE *out);

/** Write a line that LaTeX ignores. */
void pcs_latex_put_comment(const char *text, FILE *out);

#endif
