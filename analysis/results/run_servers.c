#include "analysis/results/run_servers.h"

#include <sys/param.h>

#include "analysis/results/run_scenario.h"
#include "sim/kinds/kinds.h"

/* A row of results.csv may not tell `arrivals`, but the figures of a complete run do. */
int pcs_run_update_gradients(const struct pcs_run *run)
{
    const struct pcs_summary_row *row = &run->summary;
    const double left_over = row->figures.left_over;

    if (!pcs_run_is_of_kind(run, PCS_KIND_PARAMETER_SERVER))
        return 0;
    if (!run->loaded && left_over >= 0 && left_over < row->ranks)
        return (int)pcs_summary_round_gradients(row);
    const int stated = pcs_amount_of(&pcs_run_values(run)->collective.arrivals, row->ranks);
    return stated > 0 && stated <= row->ranks ? stated : 1;
}

double pcs_run_step_share(const struct pcs_run *run)
{
    const int gradients = pcs_run_update_gradients(run);

    return gradients > 0 ? (double)gradients / run->summary.ranks : 1;
}

uint32_t pcs_run_rounds_of_steps(const struct pcs_run *run, uint32_t steps)
{
    const int gradients = run->has_server_steps ? pcs_run_update_gradients(run) : 0;

    return gradients > 0
               ? (uint32_t)MIN(pcs_updates_for_steps(steps, run->summary.ranks, gradients), INT_MAX)
               : steps;
}

uint32_t pcs_run_steps_of_rounds(const struct pcs_run *run, uint32_t rounds)
{
    const int gradients = run->has_server_steps ? pcs_run_update_gradients(run) : 0;

    return gradients > 0 ? pcs_steps_in_updates(rounds, run->summary.ranks, gradients) : rounds;
}

double pcs_run_warmup(const struct pcs_run *run)
{
    if (run->has_folder || run->has_steps)
        return pcs_run_steps_of_rounds(run, run->warmup);
    return pcs_run_states(run, "warmup") ? pcs_run_values(run)->warmup : (double)NAN;
}

bool pcs_key_counts_updates(const char *path)
{
    return strcmp(path, "steps") == 0 || strcmp(path, "warmup") == 0 ||
           strcmp(path, "train.eval_every") == 0;
}

bool pcs_runs_have_servers(const struct pcs_run *runs, int n, bool must_count_updates)
{
    for (int i = 0; i < n; i++) {
        if (pcs_run_update_gradients(&runs[i]) > 0 &&
            !(must_count_updates && runs[i].has_server_steps))
            return true;
    }
    return false;
}

bool pcs_rows_are_of_servers(const struct pcs_step_row *previous, const struct pcs_step_row *row)
{
    return row->rank == previous->rank && previous->bytes_sent == PCS_UNKNOWN &&
           previous->taken_round > previous->step && previous->round == previous->taken_round &&
           row->step == previous->round + 1;
}
