/*
 * Finds the unit of times that state none. They are seconds, unless another time of the log has
 * another unit; then the values must decide between the two.
 */
#include <math.h>

#include "workloads/import/logs/kinds.h"

/* Longer times without a unit may be in milliseconds. */
#define LONG_STEP_S 1
/* Timers that include each other add up to at most this many steps. */
#define NESTED_STEPS_MAX 3

static uint64_t find_bare(const struct pcs_logs *logs)
{
    uint64_t bare = 0;

    for (int i = -1; (i = pcs_next_metric(logs->active, i)) >= 0;)
        bare |= logs->metrics[i].has_unit ? 0 : pcs_bit(i);
    return bare;
}

static void set_unit(struct pcs_logs *logs, uint64_t set, double unit_s)
{
    const size_t cells = (size_t)logs->import->ranks.n * (size_t)logs->import->steps.n;

    for (int i = -1; (i = pcs_next_metric(set, i)) >= 0;) {
        struct pcs_log_metric *metric = &logs->metrics[i];
        for (size_t cell = 0; cell < cells; cell++)
            metric->seconds[cell] *= unit_s / metric->unit_s;
        metric->unit_s = unit_s;
    }
}

/* @return -1 if the parts far exceed the whole step, 1 if they add up to it or, without one, to
 * the same step on all ranks, and otherwise 0 */
static int rate_fit(const struct pcs_logs *logs, uint64_t bare)
{
    const uint64_t wholes = pcs_metrics_with_role(logs, PCS_LOG_WHOLE) & ~logs->sparse;
    const struct pcs_sum parts = pcs_sum_of(logs->active & ~logs->sparse & ~wholes);

    if (!wholes)
        return pcs_sum_adds_waiting(logs, pcs_sum_of(parts.plus & ~bare), parts);
    const double share = pcs_sum_mean(logs, parts) / pcs_set_mean(logs, pcs_first_metric(wholes));
    return share > NESTED_STEPS_MAX ? -1 : share > 1.0 / NESTED_STEPS_MAX;
}

int pcs_logs_settle_units(struct pcs_logs *logs)
{
    const uint64_t bare = find_bare(logs), chosen = logs->own.plus | logs->own.minus;

    if (!bare || !logs->scaled_title)
        return 0;
    const int in_seconds = rate_fit(logs, bare);
    set_unit(logs, bare, logs->scaled_unit_s);
    const int in_other_unit = rate_fit(logs, bare);
    if (bare != logs->active && in_seconds != in_other_unit) {
        set_unit(logs, bare, in_seconds > in_other_unit ? 1 : logs->scaled_unit_s);
        for (int i = -1; (i = pcs_next_metric(bare, i)) >= 0;)
            logs->metrics[i].has_unit = true;
        return 0;
    }
    if (chosen && !(chosen & bare)) {
        logs->active &= ~bare;
        return 0;
    }
    return pcs_import_refuse_all(
        logs->import,
        "%s has no unit, unlike %s; if it is a time, give --unit s, --unit ms or --unit us%s",
        logs->metrics[pcs_next_metric(chosen ? bare & chosen : bare, -1)].title, logs->scaled_title,
        chosen ? "" : ", and otherwise name the own time with --column");
}

int pcs_logs_check_seconds(const struct pcs_logs *logs)
{
    const uint64_t bare = find_bare(logs);
    const struct pcs_sum part = {logs->own.plus & bare, logs->own.minus & bare};
    const double mean = fabs(pcs_sum_mean(logs, part));

    if (!(mean > fmax(LONG_STEP_S, pcs_set_mean(logs, logs->active & ~bare))) ||
        (!logs->options.is_measured && logs->import->has_plain_times))
        return 0;
    return pcs_import_refuse_all(
        logs->import,
        "%s has no unit, and its mean is %.4g; give --unit s, --unit ms or --unit us%s",
        pcs_sum_format(logs, part), mean,
        bare == logs->active ? "" : ", or leave it out with --column");
}
