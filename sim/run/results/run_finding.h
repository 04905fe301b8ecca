/*
 * What a finding needs to know of a run's scenario. A sweep keeps only the row of each run, so this
 * is evaluated when the run ends and is stored with the row.
 */
#ifndef PCS_RUN_RESULTS_RUN_FINDING_H
#define PCS_RUN_RESULTS_RUN_FINDING_H

#include "analysis/finding/caveats.h"
#include "sim/run/results/recorder.h"
#include "sim/scenario/scenario.h"

/** @return the time per step of the copies that collective.in_place would skip */
double pcs_run_copy_s(const struct pcs_scenario *scenario);

/** @return the share of the gradients that is on time beyond what distinct arrivals would give */
double pcs_run_excess_share(const struct pcs_scenario *scenario, double on_time_share);

/** Fill the figures of a finished simulation that follow from its scenario. */
void pcs_run_complete_figures(const struct pcs_scenario *scenario, struct pcs_recorder *recorder);

/** @return the caveats that a finished run has by itself */
pcs_caveat_set pcs_run_caveats(const struct pcs_scenario *scenario,
                               const struct pcs_recorder *recorder);

#endif
