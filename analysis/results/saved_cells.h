/*
 * Gives the cells that a spreadsheet saved the form in which pcollsim wrote them.
 */
#ifndef PCS_ANALYSIS_SAVED_CELLS_H
#define PCS_ANALYSIS_SAVED_CELLS_H

#include "analysis/rows.h"

/**
 * Restore the numbers of the row just read, in place.
 *
 * @param columns  for which the reader was asked
 * @return 0, or -1 with the reader's error if a cell may mean two numbers
 */
int pcs_saved_cells_restore(const struct pcs_csv_reader *csv, const struct pcs_column *columns);

/** Room for the value of a key. */
struct pcs_saved_value {
    char text[32];
};

/**
 * Restore the value of a varied key, which may be a number, a truth value or any YAML.
 *
 * @param cell  is changed
 * @return the value, which lies in @p cell or @p room, or is a constant
 */
const char *pcs_saved_cells_value(char *cell, struct pcs_saved_value *room);

#endif
