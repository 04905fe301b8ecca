/*
 * The layout of a table that is wider than the terminal. It shortens no text.
 */
#ifndef PCS_TEXT_NARROW_TABLE_H
#define PCS_TEXT_NARROW_TABLE_H

#include "sim/base/text/text_table.h"

/** @return 0, or -1 when out of memory */
int pcs_narrow_table_print(const struct pcs_text_table *table, int width, FILE *out);

#endif
