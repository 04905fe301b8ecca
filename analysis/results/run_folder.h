/*
 * What the manifest and the scenario of a result folder say about its run. The functions that read
 * block, and fill the error if they fail.
 */
#ifndef PCS_ANALYSIS_RESULTS_RUN_FOLDER_H
#define PCS_ANALYSIS_RESULTS_RUN_FOLDER_H

#include "analysis/results/run.h"

/** Set `machine` and `is_real`. */
void pcs_run_set_machine(struct pcs_run *run, const char *machine);

/** Refuse a folder of a later release before its summary, which may have other columns, is read. */
bool pcs_run_folder_is_readable(const char *folder, struct pcs_error *error);

/**
 * Read both files from the run's `path`. Unless the run is a row, the keys become its cells.
 *
 * @param is_partial_good  accept a run that has not finished
 * @return 0 or -1
 */
int pcs_run_read_folder(struct pcs_run *run, bool is_partial_good, struct pcs_error *error);

/** Read only the scenario in @p folder, for a row. @return 0 or -1 */
int pcs_run_read_scenario(struct pcs_run *run, const char *folder, struct pcs_error *error);

/** Read a run that stopped before it wrote summary.csv, as far as its traces go. @return 0 or -1 */
int pcs_run_read_without_summary(struct pcs_run *run, struct pcs_error *error);

#endif
