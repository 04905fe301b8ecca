/*
 * Finds how long a whole step took beside the own time, so that compare can fit its network.
 */
#include <math.h>

#include "workloads/import/logs/kinds.h"

/* A rank whose timers add up to less than another's spent the rest in a phase without a timer. */
static void add_untimed(struct pcs_logs *logs, struct pcs_sum step)
{
    const size_t steps = (size_t)logs->import->steps.n, cells = pcs_import_cells(logs->import);
    double *seconds = logs->metrics[pcs_next_metric(logs->own.plus, -1)].seconds;

    for (size_t first = 0; first < steps; first++) {
        double longest = 0;
        for (size_t cell = first; cell < cells; cell += steps)
            longest = fmax(longest, pcs_sum_at(logs, step, cell));
        for (size_t cell = first; cell < cells; cell += steps)
            seconds[cell] += longest - pcs_sum_at(logs, step, cell);
    }
}

int pcs_logs_find_step(struct pcs_logs *logs)
{
    const struct pcs_kinds k = pcs_logs_find_kinds(logs);
    const uint64_t blocked = (k.blocked & ~logs->own.plus) | logs->own.minus;
    struct pcs_sum step = pcs_sum_plus(logs->own, blocked);

    if (logs->own.minus & pcs_metrics_with_role(logs, PCS_LOG_ASIDE))
        return 0; /* A clock or an evaluation is subtracted. */
    if (logs->adds_untimed && !blocked)
        return pcs_import_refuse_all(logs->import, "--column adds " PCS_LOG_UNTIMED
                                                   ", which needs the time of a collective");
    if (logs->adds_untimed)
        add_untimed(logs, step);
    if (logs->options.column && !logs->options.times_are_own &&
        pcs_logs_contradict(logs, logs->own, blocked))
        pcs_import_warn(logs->import,
                        "%s is not equal on all ranks, so a phase without a timer may hide a "
                        "straggler; --column '%s + " PCS_LOG_UNTIMED "' counts it.",
                        pcs_sum_format(logs, step), pcs_sum_format(logs, logs->own));
    /* A scenario's compute times may be made up, and equal on purpose. */
    const bool is_made_up = !logs->options.is_measured && logs->own.plus == k.compute &&
                            pcs_sum_unevenness(logs, logs->own) < 1e-12;
    logs->import->shows_own_times |=
        is_made_up || logs->logs[0].is_our_table ||
        (logs->own.minus ? logs->options.column != NULL
                         : blocked && pcs_sum_adds_waiting(logs, logs->own, step));
    bool has_whole = step.plus & k.wholes;
    if (has_whole && logs->own.minus) /* It holds all timers of the collective already. */
        step = pcs_sum_of(logs->own.plus & (k.wholes | k.data));
    const double slowest_s = pcs_sum_describe(logs, logs->own).highest;
    for (int i = -1; !has_whole && (i = pcs_next_metric(k.wholes, i)) >= 0;) {
        const struct pcs_sum whole = pcs_sum_of(pcs_bit(i));
        const double excess_s = (1 - PCS_SAME_SHARE) * slowest_s - pcs_sum_mean(logs, whole);
        has_whole = pcs_sum_adds_waiting(logs, logs->own, whole) && /* It may lack the loading. */
                    (excess_s <= 0 || excess_s > pcs_set_mean(logs, logs->own.plus & k.data));
        step = has_whole ? whole : step;
    }
    const struct pcs_sum_figures figures = pcs_sum_describe(logs, step);
    const double rest_s =
        (pcs_sum_is_even(logs, step) ? figures.mean : figures.highest) - slowest_s;
    logs->import->result->has_logged_step = blocked || (has_whole && step.plus != logs->own.plus);
    logs->import->result->lacks_whole_step = !has_whole;
    logs->import->result->logged_rest_s = has_whole ? rest_s : fmax(rest_s, 0);
    return 0;
}
