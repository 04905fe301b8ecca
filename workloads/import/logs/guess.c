/*
 * Finds the likeliest own time of a log whose names say too little. Work and waiting mirror each
 * other, so the result is only offered to the user.
 */
#include <math.h>

#include "workloads/import/logs/kinds.h"

/* Only so many timers, the most uneven ones, are tested for lying inside others. */
constexpr uint64_t TRIALS_MAX = 8;

/* The last rank waits only for the transfer, so the least time of waiting is steady. It also lies
 * far below the others, because few ranks are late. */
static double rate_as_waiting(const struct pcs_logs *logs, struct pcs_sum sum)
{
    const struct pcs_sum_figures f = pcs_sum_describe(logs, sum);

    return pow(f.mean - f.lowest, 2) / ((f.highest - f.mean) * f.lowest_swing + 1e-18);
}

static void guess_step(struct pcs_logs *logs, const struct pcs_kinds *k)
{
    const uint64_t timers = logs->active & ~logs->sparse;
    const struct pcs_sum longest = pcs_sum_of(pcs_logs_find_longest(logs, timers));

    if (!k->wholes && !(longest.plus & (k->compute | k->passes | k->blocked)) &&
        pcs_sum_evens_out(logs, longest.plus, timers) &&
        2 * pcs_sum_unevenness(logs, longest) < pcs_sum_describe(logs, longest).swing)
        logs->metrics[pcs_next_metric(longest.plus, -1)].name.role = PCS_LOG_WHOLE;
}

/* @return the timers without those that keep them from adding up to the step */
static uint64_t keep_fitting(const struct pcs_logs *logs, const struct pcs_kinds *k,
                             uint64_t timers)
{
    double misfit = pcs_logs_misfit(logs, k, timers);

    for (uint64_t left = timers, tried = 0; left && tried < TRIALS_MAX; tried++) {
        const uint64_t others = timers & ~pcs_sum_find_most_uneven(logs, left);
        const double otherwise = others ? pcs_logs_misfit(logs, k, others) : INFINITY;
        left &= others;
        if (otherwise < (k->blocked ? 0.55 : 0.8) * misfit) {
            timers = others;
            misfit = otherwise;
        }
    }
    return timers;
}

/* Without a timer of its own, the waiting is what the work leaves of the step. */
static uint64_t guess_waiting(const struct pcs_logs *logs, const struct pcs_kinds *k)
{
    const uint64_t timers = logs->active & ~logs->sparse & ~k->wholes;
    const struct pcs_sum work = pcs_sum_of(keep_fitting(logs, k, timers));
    const double least_s =
        pcs_sum_unevenness(logs, pcs_sum_of(pcs_sum_find_most_uneven(logs, timers))) / 2;
    double best = 0;
    uint64_t waiting = 0;

    if (k->wholes && !k->waits && !pcs_logs_find_fault(logs, k, work) &&
        !pcs_sum_is_even(logs, work))
        best = rate_as_waiting(logs, (struct pcs_sum){pcs_first_metric(k->wholes), work.plus});
    for (int i = -1; (i = pcs_next_metric(k->unknown, i)) >= 0;) {
        const struct pcs_sum timer = pcs_sum_of(pcs_bit(i));
        const bool is_mirror = !k->phases || !k->wholes ||
                               pcs_sum_unevenness(logs, pcs_sum_of(timers)) < 2 * least_s ||
                               pcs_sum_unevenness(logs, pcs_sum_of(k->phases | timer.plus)) <
                                   pcs_sum_unevenness(logs, timer);
        if (is_mirror && rate_as_waiting(logs, timer) > best &&
            pcs_sum_unevenness(logs, timer) > least_s) {
            best = rate_as_waiting(logs, timer);
            waiting = timer.plus;
        }
    }
    return waiting;
}

struct pcs_sum pcs_logs_guess_own_time(struct pcs_logs *logs)
{
    struct pcs_kinds k = pcs_logs_find_kinds(logs);

    guess_step(logs, &k);
    k = pcs_logs_find_kinds(logs);
    if (!k.blocked || pcs_sum_is_common(logs, pcs_sum_of(k.blocked)))
        logs->waiting |= guess_waiting(logs, &k);
    /* All ranks take part in a further collective for equally long. */
    for (int i = -1; (k.blocked || logs->waiting) && (i = pcs_next_metric(k.unknown, i)) >= 0;)
        logs->waiting |= pcs_sum_is_common(logs, pcs_sum_of(pcs_bit(i))) ? pcs_bit(i) : 0;
    pcs_logs_close_accounts(logs, true);
    k = pcs_logs_find_kinds(logs);
    if (k.wholes && k.blocked)
        return (struct pcs_sum){pcs_first_metric(k.wholes), k.blocked};
    const uint64_t timers = logs->active & ~logs->sparse & ~k.wholes & ~k.blocked;
    const struct pcs_sum work = pcs_sum_of(keep_fitting(logs, &k, timers));
    return !logs->waiting || pcs_logs_misfit(logs, &k, work.plus) < pcs_sum_unevenness(logs, work)
               ? work
               : pcs_sum_of(0);
}
