/*
 * The lines of a delimited file, and their fields. Both readers of tables build on these: csv.h for
 * our own files, and sheet/sheet.h for those that users bring.
 */
#ifndef PCS_CSV_TOKENIZER_H
#define PCS_CSV_TOKENIZER_H

#include <stdio.h>

#include "sim/base/text/error.h"

#define PCS_FIELDS_MAX (1 << 20) /**< a line is split into at most one field more */

/** Set the first three members, and zero the rest. In the end, free() `text`. */
struct pcs_line_reader {
    FILE *in;
    const char *name;
    struct pcs_error *error;
    char *text;
    size_t length, room;
    int lines;           /**< so far */
    char block[1 << 14]; /**< read ahead, and followed by a zero byte */
    size_t next, end;
};

/**
 * Read up to LF, CRLF or CR into `text`. Blocks.
 *
 * @param joint  0 replaces the text; another character stands between it and the new line
 * @return 1 after a line end; 0 at the end of the file, perhaps after some text; -1 with the error
 */
int pcs_line_reader_next(struct pcs_line_reader *reader, char joint);

/** Starts zeroed, and can be reused for many lines. */
struct pcs_fields {
    bool is_exact; /**< blanks inside quotes and no-break spaces are not trimmed */
    char **texts;
    int *offsets; /**< the character at which each starts, from 1 */
    int n;
    int filled;      /**< the fields up to the last one that is not empty */
    int end;         /**< the offset after the line */
    int open_quote;  /**< the offset of a quote that is never closed, or 0 */
    bool has_quotes; /**< a field was in quotes */
    char *buffer;
    size_t buffer_room;
    int room; /**< for fields */
};

/** Split a line; the separator ' ' stands for any run of blanks. */
void pcs_fields_split(struct pcs_fields *fields, const char *line, char separator);
void pcs_fields_fini(struct pcs_fields *fields);

/** @return the characters of UTF-8 between two places */
int pcs_count_characters(const char *from, const char *to);

#endif
