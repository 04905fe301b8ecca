/*
 * Stored runs of the kind parameter-server, whose rounds are updates.
 */
#ifndef PCS_ANALYSIS_RESULTS_RUN_SERVERS_H
#define PCS_ANALYSIS_RESULTS_RUN_SERVERS_H

#include "analysis/results/run.h"

/** @return the gradients in one update; 0 if the run is of another kind */
int pcs_run_update_gradients(const struct pcs_run *run);

/** @return the gradients per rank in one round of the run: 1, or less for an update */
double pcs_run_step_share(const struct pcs_run *run);

/** @return the same for one of the steps that its keys count */
static inline double pcs_run_key_share(const struct pcs_run *run)
{
    return run->has_server_steps ? 1 : pcs_run_step_share(run);
}

/** Convert from the value of a key such as `steps` to the run's field, and back. */
uint32_t pcs_run_rounds_of_steps(const struct pcs_run *run, uint32_t steps);
uint32_t pcs_run_steps_of_rounds(const struct pcs_run *run, uint32_t rounds);

/** @return the steps of the run, as its keys count them */
static inline uint32_t pcs_run_stated_steps(const struct pcs_run *run)
{
    return pcs_run_steps_of_rounds(run, run->summary.steps);
}

static inline double pcs_run_gradients_per_rank(const struct pcs_run *run)
{
    return pcs_run_stated_steps(run) * pcs_run_key_share(run);
}

/** @return the steps that the run's figures leave out; NAN if that is unknown */
double pcs_run_warmup(const struct pcs_run *run);

/** @return the gradients per rank up to the run's end. If a sweep varies the steps, a row does not
 *  tell after how many its target loss ended it. */
static inline double pcs_run_done_gradients(const struct pcs_run *run)
{
    const struct pcs_summary_figures *figures = &run->summary.figures;

    return figures->target_missed == 0 ? figures->sim_time_s / pcs_job_step_s(figures)
                                       : pcs_run_gradients_per_rank(run);
}

/** @return whether equal work gives this key another value in a run whose keys count updates */
bool pcs_key_counts_updates(const char *path);

/** @return whether one of @p n runs has parameter servers */
bool pcs_runs_have_servers(const struct pcs_run *runs, int n, bool must_count_updates);

/** @return whether two successive rows of a steps.csv can only be those of such a run */
bool pcs_rows_are_of_servers(const struct pcs_step_row *previous, const struct pcs_step_row *row);

#endif
