/*
 * A table of texts, for a terminal, as markdown or for LaTeX.
 */
#ifndef PCS_TEXT_TEXT_TABLE_H
#define PCS_TEXT_TEXT_TABLE_H

#include <stdbool.h>
#include <stdio.h>

/** Set the members before `rows`. Cells are put one by one, row after row, then all is
 *  written. */
struct pcs_text_table {
    const char *const *headings; /**< columns_n texts */
    int columns_n, left_n;       /**< the first left_n columns are set to the left */
    bool is_spaced; /**< two blanks separate the columns, whose texts contain single ones */
    /** A bit for each left column that many rows share, and that may stand above them. */
    unsigned title_columns;
    /** The first column holds lists such as "solo, aries, 64". All but their first items may
     *  become a title. */
    bool has_lists;
    struct libscols_table *rows;
    struct libscols_line *row; /**< the last one */
    int cells_n;
};

/** Append a cell, made as printf() does. */
void pcs_text_table_put(struct pcs_text_table *table, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/** Text fits the terminal if there is one. LaTeX gets a `tabular` with the rules of booktabs. */
enum pcs_table_form { PCS_AS_TEXT, PCS_AS_MARKDOWN, PCS_AS_LATEX };

/** Write the table, and release it. */
void pcs_text_table_write(struct pcs_text_table *table, enum pcs_table_form form, FILE *out);

#endif
