/*
 * pandas names columns 0, 1, 2 by default, and such a header can pass for a row of numbers.
 */
#ifndef PCS_TEXT_SHEET_DEFAULT_HEADER_H
#define PCS_TEXT_SHEET_DEFAULT_HEADER_H

#include "sim/base/csv/sheet/sheet.h"

/** Completes a warning whose subject is the first row. */
#define PCS_DEFAULT_HEADER_WARNING                                                                 \
    "is read as data, but looks like the default header of pandas. If it is a header, delete it "  \
    "or name the columns."

/** @return whether no header comes before the first row, and that row is 0, 1, 2 and so on */
bool pcs_sheet_starts_with_numbering(const struct pcs_sheet *sheet);

/** @return whether the first number of a column is unlike the others: it does not recur, and it
 *          either lies apart from them or is the only one without decimals */
bool pcs_sheet_first_stands_out(const struct pcs_sheet *sheet, int column);

#endif
