/*
 * results.csv and failed.csv of a sweep.
 */
#ifndef PCS_SWEEP_RESULTS_H
#define PCS_SWEEP_RESULTS_H

#include "sim/sweep/plan.h"

#define PCS_RESULTS_CSV "results.csv"

/** Write only failed.csv and the logs. */
enum pcs_status pcs_results_write_failures(const struct pcs_plan *plan, const char *folder,
                                           const struct pcs_notices *notices, struct pcs_error *error);

/** Write both from the results in the plan. The old table is kept if it has other results or edits. */
enum pcs_status pcs_results_write(const struct pcs_plan *plan, const char *folder,
                                  const struct pcs_notices *notices, struct pcs_error *error);

/** Print results.csv with the runs that are done. */
int pcs_results_print(const void *plan, FILE *out);

/** Check that neither name belongs to a file of another kind. */
enum pcs_status pcs_results_check(const char *folder, struct pcs_error *error);

/** @return whether the folder's results.csv has a run that is not done in the plan */
bool pcs_results_would_lose_rows(const struct pcs_plan *plan, const char *folder);

/** Keep a table of the plan's finished runs, unless results.csv has them all. */
enum pcs_status pcs_results_keep(const struct pcs_plan *plan, const char *folder,
                                 const struct pcs_notices *notices, struct pcs_error *error);

#endif
