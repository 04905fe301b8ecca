/*
 * Stored runs of the kind parameter-server, whose steps are updates.
 */
#ifndef PCS_ANALYSIS_RESULTS_RUN_SERVERS_H
#define PCS_ANALYSIS_RESULTS_RUN_SERVERS_H

#include "analysis/results/run.h"

/** @return the gradients in one update; 0 if the run is of another kind */
int pcs_run_update_gradients(const struct pcs_run *run);

/** @return the gradients per rank in one step of the run: 1, or less if its steps are updates */
double pcs_run_step_share(const struct pcs_run *run);

static inline double pcs_run_gradients_per_rank(const struct pcs_run *run)
{
    return run->summary.steps * pcs_run_step_share(run);
}

/** @return the gradients per rank up to the run's end. If a sweep varies the steps, a row does not
 *  tell after how many its target loss ended it. */
static inline double pcs_run_done_gradients(const struct pcs_run *run)
{
    const struct pcs_summary_figures *figures = &run->summary.figures;

    return figures->target_missed == 0 ? figures->sim_time_s / pcs_job_step_s(figures)
                                       : pcs_run_gradients_per_rank(run);
}

/** @return whether such a run counts this key in updates, so that equal work gives it another value
 *  than under other kinds */
bool pcs_key_counts_updates(const char *path);

/** @return whether one of @p n runs has parameter servers */
bool pcs_runs_have_servers(const struct pcs_run *runs, int n);

/** @return whether two successive rows of a steps.csv can only be those of such a run */
bool pcs_rows_are_of_servers(const struct pcs_step_row *previous, const struct pcs_step_row *row);

#endif
