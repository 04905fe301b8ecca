#include "analysis/finding/outcome.h"

#include <math.h>

struct pcs_outcome pcs_outcome_of(const struct pcs_summary_figures *figures)
{
    const bool loses_work =
        figures->lost > 0 || figures->skipped > 0 || figures->compute_dropped > 0;

    return (struct pcs_outcome){
        .median_steps_per_s = figures->throughput_steps_per_s,
        .slowest_steps_per_s = pcs_job_steps_per_s(figures),
        .fastest_steps_per_s = figures->throughput_fastest,
        .latency_s = figures->latency_mean_s,
        .uncounted_share = loses_work ? 1 - figures->counted_share : 0,
        .loses_late = figures->lost > 0,
        .skips = figures->skipped > 0,
        .drops_compute = figures->compute_dropped > 0,
        .copy_s = figures->copy_s,
        .compute_draws = figures->compute_draws,
        .loss = figures->training.loss,
        .targets_n = !isnan(figures->target_missed),
        .missed_n = figures->target_missed > 0,
    };
}

/* The times of the runs are averaged, and not their rates. */
static void add_rate(double *mean, double rate, int n)
{
    *mean = 1 / ((*mean == 0 ? 0 : 1 / *mean) + 1 / rate / n);
}

void pcs_outcome_add(struct pcs_outcome *mean, const struct pcs_outcome *one, int n)
{
    add_rate(&mean->median_steps_per_s, one->median_steps_per_s, n);
    add_rate(&mean->slowest_steps_per_s, one->slowest_steps_per_s, n);
    add_rate(&mean->fastest_steps_per_s, one->fastest_steps_per_s, n);
    mean->latency_s += one->latency_s / n;
    mean->uncounted_share += one->uncounted_share / n;
    mean->loses_late |= one->loses_late;
    mean->skips |= one->skips;
    mean->drops_compute |= one->drops_compute;
    mean->loss += one->loss / n;
    /* These two follow from the scenario, so a row that lacks them can take them from another. */
    mean->copy_s = fmax(mean->copy_s, one->copy_s);
    mean->compute_draws = fmax(mean->compute_draws, one->compute_draws);
    mean->targets_n += one->targets_n;
    mean->missed_n += one->missed_n;
}

/* The ranks learn of a loss one round after its measurement, so a run that reaches the target with
 * its last measurement does not stop early. */
void pcs_outcome_set_target(struct pcs_summary_figures *figures, double target_loss,
                            bool has_stopped)
{
    if (!(target_loss > 0))
        return;
    const bool is_reached = has_stopped || figures->training.loss <= target_loss;
    figures->target_missed = !is_reached;
    const double reached_s =
        figures->signs.reached_s > 0 ? figures->signs.reached_s : figures->sim_time_s;
    figures->time_to_target_s = is_reached ? reached_s : (double)NAN;
}
