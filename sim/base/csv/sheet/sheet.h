/*
 * A table that a user wrote or exported, held in memory: named columns of numbers and texts.
 *
 * This is the one place that deals with how files are saved: separators, quotes, title rows, rows
 * of units, repeated headers, and decimal and thousands marks. It knows nothing about what the
 * columns mean. A cell takes 4 bytes, or 12 if it is a number of more than seven digits.
 *
 * Functions that return an int return 0, or -1 with the sheet's error, unless stated otherwise.
 */
#ifndef PCS_TEXT_SHEET_SHEET_H
#define PCS_TEXT_SHEET_SHEET_H

#include <stdio.h>

#include "sim/base/csv/tokenizer.h"
#include "sim/base/text/dictionary.h"
#include "sim/base/text/error.h"

#define PCS_SHEET_COLUMNS_MAX PCS_FIELDS_MAX
#define PCS_SHEET_CELLS_MAX ((size_t)1 << 29)

enum pcs_mark { PCS_MARK_POINT, PCS_MARK_COMMA, PCS_MARKS };

/** What "1.512" or "1,512" means in a column. */
enum pcs_mark_reading {
    PCS_READ_DECIMAL,
    PCS_READ_LIKELY_DECIMAL,
    PCS_READ_THOUSANDS,
    PCS_READ_UNDECIDED
};

/** What the numbers of a column show about its marks. */
struct pcs_mark_evidence {
    bool is_decimal[PCS_MARKS], is_thousands[PCS_MARKS];
    double clear_n, clear_sum;                     /**< of the numbers with only one reading */
    double open_n[PCS_MARKS], open_sum[PCS_MARKS]; /**< of the others, read as decimals */
};

struct pcs_sheet_column {
    char *name;
    size_t numbers, fractions, texts; /**< counts of cells; fractions are numbers too */
    size_t negatives;
    size_t with_unit; /**< numbers that are followed by a unit of time */
    int unit;         /**< these are all converted to 10^unit seconds, the unit of the first */
    enum pcs_mark_reading readings[PCS_MARKS];
    struct pcs_mark_evidence evidence;

    uint32_t *cells; /**< of the rows from `first` on */
    size_t first, n, distinct_texts;
    uint16_t *offsets; /**< where the first offsets_n cells start in their lines */
    size_t offsets_n;
};

struct pcs_sheet {
    /* Set by the caller, who zeroes the other members. */
    const char *file;
    struct pcs_error *error;
    bool is_log; /**< tolerate messages between the rows, and a last line that was cut off */
    bool has_short_rows; /**< a row may omit the empty cells at its end */
    size_t rows_max;     /**< reading stops with an error at the row after these; 0: no limit */

    struct pcs_sheet_column *columns;
    int columns_n;
    size_t rows;
    char separator;
    bool has_header;        /**< otherwise the columns are named 1, 2, ... */
    bool header_is_comment; /**< as numpy.savetxt() writes it; it may also be a mere remark */
    bool is_unterminated;   /**< the last row has no line end */
    char *preamble;         /**< the titles and comments above the header, or NULL */
    int header_line, header_end, end_line;
    int repeated_line, message_line, cut_line; /**< the first skipped line of each kind, or 0 */

    struct pcs_dictionary texts;
    double *long_numbers;
    struct pcs_sheet_line {
        size_t row;
        int line;
    } *lines; /**< of the rows that do not directly follow the previous one */
    size_t long_numbers_n, lines_n, cells_n;
};

/** Room for a number as text. */
struct pcs_cell_text {
    char text[32];
};

/** Read delimited text to its end. Blocks. Release the sheet also after an error. */
int pcs_sheet_read(struct pcs_sheet *sheet, FILE *in);
void pcs_sheet_fini(struct pcs_sheet *sheet);

/**
 * Decide between decimal and thousands marks, from all columns of the same name in @p n sheets.
 *
 * @param decimal  '.' or ',' if the user has named the decimal mark, otherwise 0
 */
void pcs_sheet_resolve_marks(struct pcs_sheet *sheets, int n, char decimal);

/** Refuse a column whose marks are undecided. @param cure  ends the message */
int pcs_sheet_check_marks(const struct pcs_sheet *sheet, int column, const char *cure);

/* ---- cells: column -1 stands for a column of empty cells ---- */

/** @return a code that is equal for cells with the same text or short number; 0 if empty */
uint32_t pcs_sheet_code(const struct pcs_sheet *sheet, size_t row, int column);

/** @return the number, or NAN if the cell holds none */
double pcs_sheet_number(const struct pcs_sheet *sheet, size_t row, int column);

/** @return the cell as text; a number is formatted in @p room */
const char *pcs_sheet_text(const struct pcs_sheet *sheet, size_t row, int column,
                           struct pcs_cell_text *room);

/** @return whether the cell is empty or marks a missing value, such as NaN or n/a */
bool pcs_sheet_is_missing(const struct pcs_sheet *sheet, size_t row, int column);

/** @return whether the cell labels a summary row, such as Total or mean */
bool pcs_sheet_is_summary(const struct pcs_sheet *sheet, size_t row, int column);

/** @return the digits after the decimal mark as written, or -1 if they were not kept */
int pcs_sheet_decimals(const struct pcs_sheet *sheet, size_t row, int column);

/** Read a finite number that is not negative. */
int pcs_sheet_read_number(const struct pcs_sheet *sheet, size_t row, int column, double *value);

int pcs_sheet_line(const struct pcs_sheet *sheet, size_t row);

/** Report a cell as "FILE:LINE:COLUMN: NAME is VALUE, ...". @return -1 */
int pcs_sheet_refuse_cell(const struct pcs_sheet *sheet, size_t row, int column, const char *format,
                          ...) __attribute__((format(printf, 4, 5)));

/** Report a position in the file; both numbers count from 1. @return -1 */
int pcs_sheet_refuse_at(const struct pcs_sheet *sheet, int line, int offset, const char *format,
                        ...) __attribute__((format(printf, 4, 5)));

#define pcs_sheet_refuse_header(sheet, ...)                                                        \
    pcs_sheet_refuse_at(sheet, (sheet)->header_line, 1, __VA_ARGS__)

/* ---- for readers of other formats ---- */

/** @return the number of the new column, or -1 */
int pcs_sheet_add_column(struct pcs_sheet *sheet, const char *name);
void pcs_sheet_column_fini(struct pcs_sheet_column *column);
void pcs_sheet_rename(struct pcs_sheet *sheet, int column, const char *name);
int pcs_sheet_add_row(struct pcs_sheet *sheet, int line);

/** Set a cell of the last row. @param offset  of the cell in its line, from 1 */
int pcs_sheet_set(struct pcs_sheet *sheet, int column, const char *text, int offset);

/* ---- files with fixed columns ---- */

/**
 * Find columns by name, ignoring case and punctuation, or by position if there is no header.
 * Their numbers must have no units and only one reading.
 *
 * @param required_n  the columns after these may be missing, and get position -1
 * @param whole       has a bit for each column of whole numbers, in which "1,512" means 1512
 */
int pcs_sheet_find_columns(struct pcs_sheet *sheet, const char *const *names, int names_n,
                           int required_n, unsigned whole, int *positions);

#endif
