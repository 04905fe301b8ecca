#include "analysis/measure/goodput_metric.h"

#include <math.h>

#include "analysis/finding/goodput.h"
#include "analysis/finding/outcome.h"
#include "analysis/results/scenario_values.h"

double pcs_run_counted_share(const struct pcs_run *run, double counted_gradients)
{
    const double dropped = run->summary.figures.compute_dropped;

    /* Only a summary.csv tells how much computing a limit has dropped. */
    if (run->has_limit && isnan(dropped))
        return NAN;
    /* Only the scenario tells whether the first steps went into finding the limit. */
    if (dropped > 0 && !run->has_folder)
        return NAN;
    return pcs_counted_share(
        1 - counted_gradients,
        pcs_dropped_after_warmup(dropped, run->summary.steps, run->warmup, run->has_auto_limit));
}

/* The columns lost and skipped count buckets, and they include the warm-up. */
static double find_counted_gradients(const struct pcs_run *run)
{
    const struct pcs_summary_row *row = &run->summary;
    const double uncounted =
        (run->has_residuals ? 0 : row->figures.lost) + fmax(row->figures.skipped, 0);
    const double buckets =
        run->has_folder ? run->buckets : pcs_run_number(run, "collective.buckets");

    if (uncounted == 0)
        return 1;
    return buckets >= 1 ? 1 - uncounted / buckets / row->ranks / row->steps : (double)NAN;
}

void pcs_run_add_missing_figures(struct pcs_run *run)
{
    struct pcs_summary_figures *figures = &run->summary.figures;

    if (isnan(figures->counted_share) && !isnan(figures->throughput_slowest))
        figures->counted_share = pcs_run_counted_share(run, find_counted_gradients(run));
    if (!run->has_folder || run->is_unfinished)
        return;
    if (isnan(figures->compute_draws))
        figures->compute_draws = run->compute_draws;
    if (isnan(figures->target_missed))
        pcs_outcome_set_target(figures, run->target_loss, run->summary.steps < run->planned_steps);
}

double pcs_run_goodput(const struct pcs_run *run)
{
    return pcs_summary_goodput(&run->summary);
}
