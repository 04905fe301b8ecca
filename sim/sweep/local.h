/*
 * Running the selected runs of a sweep on this computer's processors.
 */
#ifndef PCS_SWEEP_LOCAL_H
#define PCS_SWEEP_LOCAL_H

#include "sim/sweep/rows.h"

/**
 * Simulate the selected runs, append a row for each to @p rows, and close these. Blocks.
 *
 * @param rows  if NULL, nothing is stored, and the runs set the plan's `has_other_figures` instead
 * @return PCS_OK also if runs failed and their rows say so
 */
enum pcs_status pcs_sweep_run_local(struct pcs_plan *plan, const struct pcs_sweep_request *request,
                                    struct pcs_rows *rows, struct pcs_error *error);

#endif
