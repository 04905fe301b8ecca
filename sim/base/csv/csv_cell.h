/*
 * A user's text as a CSV cell that no spreadsheet evaluates.
 *
 * Spreadsheets treat a cell that starts with = + - or @ as a formula, even in quotes. Such a text
 * is written with a leading apostrophe. Numbers such as -1.5 are written unchanged.
 */
#ifndef PCS_TEXT_CSV_CELL_H
#define PCS_TEXT_CSV_CELL_H

#include <stdio.h>

/** Write @p text as one cell, without a separator, in quotes where RFC 4180 needs them. */
void pcs_csv_cell_write(const char *text, FILE *out);

/** Write back a cell that the user put into the same table, so that it means what it meant. */
void pcs_csv_cell_copy(const char *field, FILE *out);

/**
 * Undo the protection of pcs_csv_cell_write().
 *
 * @param field  as the CSV reader returns it, without its quotes
 * @return the original text, which lies inside @p field
 */
const char *pcs_csv_cell_text(const char *field);

#endif
