/*
 * The layout of a table that is wider than the terminal. It shortens no text.
 */
#ifndef PCS_TEXT_NARROW_TABLE_H
#define PCS_TEXT_NARROW_TABLE_H

#include "sim/base/text/text_table.h"

/** @return all but the first item of a list such as "solo, aries, 64" */
const char *pcs_list_rest(const char *list);

void pcs_narrow_table_print(const struct pcs_text_table *table, int width, FILE *out);

#endif
