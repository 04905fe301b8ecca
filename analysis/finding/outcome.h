/*
 * From the row of summary.csv to the evidence for caveats.
 */
#ifndef PCS_ANALYSIS_FINDING_OUTCOME_H
#define PCS_ANALYSIS_FINDING_OUTCOME_H

#include "analysis/finding/caveats.h"
#include "analysis/summary.h"

struct pcs_outcome pcs_outcome_of(const struct pcs_summary_figures *figures);

/** Add a run to the mean outcome of @p n runs, which starts zeroed. */
void pcs_outcome_add(struct pcs_outcome *mean, const struct pcs_outcome *one, int n);

/**
 * Set the time to the target loss, and whether the run missed it. The time is
 * `signs.reached_s`, or the end of the run if no such measurement is known.
 *
 * @param target_loss  0 if the run has none
 * @param has_stopped  the run ended before the last step of its scenario
 */
void pcs_outcome_set_target(struct pcs_summary_figures *figures, double target_loss,
                            bool has_stopped);

#endif
