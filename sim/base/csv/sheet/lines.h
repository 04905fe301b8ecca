/*
 * The lines of a delimited file, their fields, and the layout that its first lines show.
 */
#ifndef PCS_TEXT_SHEET_LINES_H
#define PCS_TEXT_SHEET_LINES_H

#include "sim/base/csv/sheet/sheet.h"

/** The separator of a file with a single column. */
#define PCS_NO_SEPARATOR '\n'

struct pcs_line {
    char *text;
    int number;
    bool is_comment; /**< the text then starts after the # */
    bool is_unterminated;
};

/** Set `sheet` and `in`, and zero the rest. In the end, free() `buffer`. */
struct pcs_line_reader {
    const struct pcs_sheet *sheet;
    FILE *in;
    char *buffer;
    size_t room;
    int lines;
    char block[1 << 14]; /**< read ahead, and followed by a zero byte */
    size_t next, end;
};

/**
 * Read the next line that is not blank. Line ends inside quotes become spaces. Blocks.
 *
 * @param line  its text is valid until the next call
 * @return 1; 0 at the end; -1 with the sheet's error
 */
int pcs_line_read(struct pcs_line_reader *reader, struct pcs_line *line);

/** Starts zeroed, and can be reused for many lines. */
struct pcs_fields {
    struct pcs_field {
        const char *text;
        int offset; /**< the character at which it starts, from 1 */
    } * items;
    int n;
    int filled;     /**< the fields up to the last one that is not empty */
    int end;        /**< the offset after the line */
    int open_quote; /**< the offset of a quote that is never closed, or 0 */
    char *buffer;
    size_t buffer_room;
    int items_room;
};

/** Split a line; the separator ' ' stands for any run of blanks. @return whether there is memory */
bool pcs_fields_split(struct pcs_fields *fields, const char *line, char separator);
void pcs_fields_fini(struct pcs_fields *fields);

/** Indexes refer to the sampled lines, and are -1 where there is no such line. */
struct pcs_sheet_layout {
    char separator, header_separator;
    int header, units, first_row;
};

/** Find the separator and the header in the first lines. @return whether there is memory */
bool pcs_sheet_find_layout(const struct pcs_line *lines, int n, struct pcs_sheet_layout *layout);

#endif
