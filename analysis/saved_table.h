/*
 * A results.csv as users keep it: a spreadsheet may have saved it, with columns of their own.
 */
#ifndef PCS_ANALYSIS_SAVED_TABLE_H
#define PCS_ANALYSIS_SAVED_TABLE_H

#include "sim/text/csv.h"

/** Read the header, which may follow a title. @return 0, or -1 with the reader's error */
int pcs_saved_table_header(struct pcs_csv_reader *csv);

/** Read a row. Empty cells of the user's may be missing at its end. @return 1; 0 at the end; -1 */
int pcs_saved_table_next(struct pcs_csv_reader *csv);

/** Give the numbers and truth values of the row just read the form in which pcollsim wrote them. */
void pcs_saved_table_restore(const struct pcs_csv_reader *csv);

/** @return whether a column is named like a scenario key that summary.csv does not repeat */
bool pcs_saved_table_is_key(const char *column);

/** @return whether pcollsim writes no column of this name */
bool pcs_saved_table_is_added(const char *column);

#endif
