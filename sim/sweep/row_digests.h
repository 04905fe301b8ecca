/*
 * A results.csv usually says nothing about data, but the row files beside it do.
 */
#ifndef PCS_SWEEP_ROW_DIGESTS_H
#define PCS_SWEEP_ROW_DIGESTS_H

#include "analysis/results/run.h"

/** Set the digests and the release of the runs that were read from the table of the sweep folder
 *  @p folder. Blocks. */
void pcs_sweep_add_row_digests(const char *folder, struct pcs_run *runs, int runs_n);

#endif
