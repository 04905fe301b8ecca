/*
 * Tells the notes that a user added to a results.csv from the settings of its runs.
 */
#ifndef PCS_ANALYSIS_SAVED_NOTES_H
#define PCS_ANALYSIS_SAVED_NOTES_H

#include "analysis/results/run.h"

/**
 * Remove the user's notes from the keys of a table's runs. A column holds notes if some of its
 * cells are empty or all of them differ, and the other keys already tell the runs apart. Any other
 * column labels groups of runs, and stays a setting.
 *
 * @param csv  the reader from which the runs came
 */
void pcs_saved_notes_drop(const struct pcs_csv_reader *csv, struct pcs_run *runs, int runs_n);

#endif
