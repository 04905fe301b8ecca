/*
 * The layout that the first lines of a delimited file show.
 */
#ifndef PCS_TEXT_SHEET_LAYOUT_H
#define PCS_TEXT_SHEET_LAYOUT_H

#include "sim/base/csv/sheet/sheet.h"
#include "sim/base/csv/tokenizer.h"

/** The separator of a file with a single column. */
#define PCS_NO_SEPARATOR '\n'

struct pcs_line {
    char *text;
    int number;
    bool is_comment; /**< the text then starts after the # */
    bool is_unterminated;
};

/** Indexes refer to the sampled lines, and are -1 where there is no such line. */
struct pcs_sheet_layout {
    char separator, header_separator;
    int header, units, first_row;
};

/** Find the separator and the header in the first lines. */
struct pcs_sheet_layout pcs_sheet_find_layout(const struct pcs_line *lines, int n);

#endif
