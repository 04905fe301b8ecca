/*
 * A sweep folder can have row files, but neither a table nor a list of its runs and their settings.
 */
#ifndef PCS_SWEEP_UNPLANNED_ROWS_H
#define PCS_SWEEP_UNPLANNED_ROWS_H

#include <stdio.h>

#include "sim/base/text/error.h"

/**
 * Print the finished rows of a sweep folder as CSV with the columns of summary.csv, each run once.
 * If some runs differ only in keys that the rows lack, a first column `run` keeps all runs apart.
 *
 * @return the number of runs, or -1 with @p error
 */
long pcs_unplanned_rows_print(const char *folder, FILE *out, struct pcs_error *error);

#endif
