/*
 * pandas names columns 0, 1, 2 by default, and such a header can pass for a row of numbers.
 */
#ifndef PCS_TEXT_SHEET_DEFAULT_HEADER_H
#define PCS_TEXT_SHEET_DEFAULT_HEADER_H

#include "sim/base/csv/sheet/sheet.h"

/** Report that the first row may be such a header. @return -1 */
int pcs_sheet_refuse_numbering(const struct pcs_sheet *sheet);

/** @return whether no header comes before the first row, and that row is 0, 1, 2 and so on */
bool pcs_sheet_starts_with_numbering(const struct pcs_sheet *sheet);

/** @return whether the first number of a column is unlike the others: it is the only one
 *          without decimals, or it lies apart from them */
bool pcs_sheet_first_stands_out(const struct pcs_sheet *sheet, int column);

#endif
