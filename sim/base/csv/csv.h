/*
 * Reading CSV line by line: our own result files. sheet/sheet.h reads the tables that users bring.
 *
 * Passed over are lines without a value, lines that begin with #, and blanks around fields. A line
 * ends with LF, CRLF or CR. Fields may be in quotes. Columns are found by name, so a file may
 * have more of them than are asked for, in any order. Memory is that of a line, however long the
 * file is.
 *
 * Messages are one line, "FILE:LINE:COLUMN: what, what was expected"; the column is the number of
 * the character, from 1, at which the field starts.
 */
#ifndef PCS_TEXT_CSV_H
#define PCS_TEXT_CSV_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "sim/base/csv/tokenizer.h"

#define PCS_READ_COLUMNS_MAX 48 /**< columns that can be asked for */

struct pcs_csv_reader {
    struct pcs_line_reader lines;
    const char *name;
    struct pcs_error *error;
    char separator; /**< default: a comma; 0: the one of , ; tab that is most frequent */
    /** A spreadsheet or an editor may have saved the file: a line may end with the file,
     * and a field in quotes may span lines. */
    bool is_resaved;
    bool has_notes_first; /**< a whole row is no comment even if it begins with # */

    const char *columns[PCS_READ_COLUMNS_MAX]; /**< asked for; NULL: none */
    int columns_n;
    int required_n; /**< the columns behind these may be missing: their fields are empty */
    int position[PCS_READ_COLUMNS_MAX]; /**< of each column asked for among the fields, or -1 */

    int line; /**< at which the row just read starts */
    struct pcs_fields split;
    char **fields; /**< valid until the next line */
    int fields_n;
    char **names; /**< of all columns, once the header is read; NULL: there is none */
    int width;    /**< how many columns there are */

    bool lacks_line_end; /**< the file has ended, perhaps within the line just read */
};

/**
 * Prepare to read @p in from where it stands. Reads nothing yet.
 *
 * @param in       borrowed until the reader is no longer used; not closed
 * @param name     of the file, for messages; borrowed
 * @param columns  names of the columns_n columns that must be there; texts are borrowed
 * @param error    filled when reading fails; borrowed
 */
void pcs_csv_reader_init(struct pcs_csv_reader *reader, FILE *in, const char *name,
                         const char *const *columns, int columns_n, struct pcs_error *error);
void pcs_csv_reader_fini(struct pcs_csv_reader *reader);

/** Read the next line, whatever fields it has. Blocks. @return 1; 0 at the end; -1 */
int pcs_csv_reader_line(struct pcs_csv_reader *reader);

/** Read the header alone: until the first line is read, the fields are the names of all columns.
 *  @return 0, or -1 */
int pcs_csv_reader_header(struct pcs_csv_reader *reader);

/** Write the names of a header in lower case, unless @p own is among them as it is. In that case,
 *  "Name" is a column of the user's. */
void pcs_csv_restore_case(char *const *names, int n, const char *own);

/** Take the line just read as the header. @return 0, or -1 */
int pcs_csv_reader_take_header(struct pcs_csv_reader *reader);

/** Check that the line just read has a field for each column. @return 1, or -1 */
int pcs_csv_reader_check_width(const struct pcs_csv_reader *reader);

/** Read the next line, which has a field for each column; the first time the header too. Blocks.
 *  @return 1; 0 at the end; -1 */
int pcs_csv_reader_next(struct pcs_csv_reader *reader);

/** @return the position of the first column with this name in the header, or -1 */
int pcs_csv_reader_find(const struct pcs_csv_reader *reader, const char *name);

/** @return whether the field number @p field of a line is of a column that was asked for */
bool pcs_csv_reader_is_asked_for(const struct pcs_csv_reader *reader, int field);

/** @return the number of a column among those asked for; it must be one */
int pcs_csv_reader_column(const struct pcs_csv_reader *reader, const char *name);

/** The field of @p column of those asked for, in the line just read; valid until the next. */
const char *pcs_csv_reader_field(const struct pcs_csv_reader *reader, int column);

/** Report the field of @p column: "NAME is VALUE, expected ...". @return -1, always */
int pcs_csv_reader_refuse(const struct pcs_csv_reader *reader, int column, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/** Report a character of the line just read, by its number from 1. @return -1, always */
int pcs_csv_reader_refuse_column(const struct pcs_csv_reader *reader, int column, const char *what);

/** Report a place in a field of the line just read, such as its start. @return -1, always */
int pcs_csv_reader_refuse_at(const struct pcs_csv_reader *reader, const char *at,
                             const char *format, ...) __attribute__((format(printf, 3, 4)));

/** Report the start of the line just read, or of the one missing at the end. @return -1, always */
int pcs_csv_reader_refuse_start(const struct pcs_csv_reader *reader, const char *what);

/* ---- values: 0, or -1 with the error filled ----------------------------------------------- */

/** A whole number between @p min and @p max. */
int pcs_csv_read_signed(const struct pcs_csv_reader *reader, int column, int64_t min, int64_t max,
                        int64_t *value);
/** A whole number between 0 and @p max. */
int pcs_csv_read_unsigned(const struct pcs_csv_reader *reader, int column, uint64_t max,
                          uint64_t *value);
/** A finite number, 0 or more. */
int pcs_csv_read_number(const struct pcs_csv_reader *reader, int column, double *value);
/** A number of any sign, "inf" and "-inf" too. */
int pcs_csv_read_any_number(const struct pcs_csv_reader *reader, int column, double *value);

/** Read a finite number that is 0 or more. @return NULL, or "expected ..." */
const char *pcs_csv_parse_number(const char *text, double *value);

#endif
