/*
 * The lines of a results.csv or summary.csv as users keep it: a spreadsheet may have saved it, with
 * columns of their own. saved_cells.h restores the cells.
 */
#ifndef PCS_ANALYSIS_SAVED_TABLE_H
#define PCS_ANALYSIS_SAVED_TABLE_H

#include "sim/base/csv/csv.h"

/** This key column repeats the run id where the varied keys are unknown. */
#define PCS_RUN_COLUMN "unrecorded_keys"

/** What the rows so far show about the end of a complete row. It starts zeroed. */
struct pcs_saved_rows {
    size_t n;
    bool has_short_row; /**< a row omitted the empty cells at its end */
    int last_own; /**< the last column that pcollsim wrote, which the other members describe */
    int least_digits;
    bool has_fraction, has_no_exponent, has_filled_cell;
    char last_text[256]; /* the start of the last of these cells that was filled */
    int keys_end;        /**< no column from this one on holds a key */
};

/** Read the header, which may follow a title. @return 0, or -1 with the reader's error */
int pcs_saved_table_header(struct pcs_csv_reader *csv);

/**
 * Read a row. Empty cells of the user's may be missing at its end. A last row without a line end is
 * refused if its cells, or the rows before it, show that it was cut off.
 *
 * @return 1; 0 at the end; -1
 */
int pcs_saved_table_next(struct pcs_csv_reader *csv, struct pcs_saved_rows *rows);

/** @return whether a column is named like a scenario key that summary.csv does not repeat */
bool pcs_saved_table_is_key(const char *column);

/** @return whether the user added a column, whatever its name */
bool pcs_saved_table_is_users(const struct pcs_csv_reader *csv, int field);

/** @return whether a column of the table may hold a setting of its runs */
bool pcs_saved_table_holds_key(const struct pcs_csv_reader *csv, int field);

#endif
