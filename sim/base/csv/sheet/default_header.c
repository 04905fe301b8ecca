#include "sim/base/csv/sheet/default_header.h"

#include <math.h>

bool pcs_sheet_starts_with_numbering(const struct pcs_sheet *sheet)
{
    if (sheet->rows < 2 || (sheet->has_header && !sheet->header_is_comment))
        return false;
    for (int column = 0; column < sheet->columns_n; column++) {
        if (pcs_sheet_number(sheet, 0, column) != column ||
            pcs_sheet_decimals(sheet, 0, column) != 0)
            return false;
    }
    return true;
}

int pcs_sheet_refuse_numbering(const struct pcs_sheet *sheet)
{
    return pcs_sheet_refuse_at(sheet, pcs_sheet_line(sheet, 0), 1,
                               "this row may be data or the default header of pandas; expected a "
                               "header with names, in its place or above it");
}

bool pcs_sheet_first_stands_out(const struct pcs_sheet *sheet, int column)
{
    const double first = pcs_sheet_number(sheet, 0, column);
    double lowest = INFINITY, second_lowest = INFINITY;
    bool have_decimals = true;

    for (size_t row = 1; row < sheet->rows; row++) {
        const double value = pcs_sheet_number(sheet, row, column);
        if (isnan(value))
            continue;
        have_decimals &= pcs_sheet_decimals(sheet, row, column) != 0;
        second_lowest = fmin(second_lowest, fmax(lowest, value));
        lowest = fmin(lowest, value);
    }
    return have_decimals || lowest - first > second_lowest - lowest;
}
