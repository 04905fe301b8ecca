#include "analysis/measure/step_time_metric.h"

#include <math.h>
#include <stdlib.h>

#include "analysis/results/run_servers.h"
#include "analysis/results/scenario_values.h"

/** A step of the job ends with its last return, or with its round if ranks may skip. The batch
 *  means of these times give the width of the interval, which is centred on the step time. */
static struct pcs_interval interval_of(const struct pcs_tally *tally, double step_s)
{
    const size_t n = tally->steps - tally->warmup;
    double *times_s = calloc(n + 1, sizeof *times_s);
    const double share = pcs_run_step_share(tally->run);
    const double *ends_s = pcs_run_may_skip(tally->run) ? tally->round_end_s : tally->last_return_s;
    double end_s = 0, sum_s = 0;

    if (!times_s)
        return pcs_interval_failed();
    for (uint32_t step = 0; step < tally->steps; step++) {
        const double time_s = fmax(ends_s[step] - end_s, 0);
        end_s += time_s;
        if (step >= tally->warmup)
            sum_s += times_s[step - tally->warmup] = time_s / share;
    }
    struct pcs_interval interval = pcs_interval_batch_means(times_s, NULL, n);
    interval.low += step_s - sum_s / (double)n;
    interval.high += step_s - sum_s / (double)n;
    free(times_s);
    return interval;
}

void pcs_add_step_time_metrics(struct pcs_run *run, const struct pcs_tally *tally)
{
    const struct pcs_metric *active = pcs_metrics_find(&run->metrics, "active_mean");
    const double step_s = pcs_job_step_s(&run->summary.figures);
    const int served = pcs_run_update_gradients(run);
    const double gradients = served > 0 ? served : run->summary.ranks; /* of a round */

    if (active) {
        struct pcs_interval interval = active->interval;
        interval.low /= gradients;
        interval.high /= gradients;
        pcs_metrics_add(&run->metrics, "on_time_share", "1", active->value / gradients, interval);
    }
    if (!isnan(step_s))
        pcs_metrics_add(&run->metrics, "step_time_s", "s", step_s,
                        pcs_run_has_all_steps(run) ? interval_of(tally, step_s)
                                                   : pcs_interval_none("one run: no interval"));
}
