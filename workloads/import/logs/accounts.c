/*
 * Leaves out the timers that would count a time twice. Arithmetic decides: a total is the sum of
 * its parts in every row, and the work and the time in the collective add up to the step.
 */
#include <math.h>
#include <stdcountof.h>

#include "workloads/import/logs/kinds.h"
#include "workloads/import/logs/parts.h"

/* What timers may leave of a step. Without the wider gaps, a hidden time could stand in for work
 * that has no timer. */
static const struct pcs_gap GAPS[] = {{PCS_SAME_SHARE, 30}, {0.3, 30}, {0.3, 600}};

struct accounts {
    struct pcs_logs *logs;
    struct pcs_moments m;
    uint64_t timers, wholes, calls, unknown;
    struct pcs_sum call_parts; /* a total of communication less its parts */
    bool is_guess;
};

static void leave_out(struct accounts *a, uint64_t set)
{
    set &= a->timers & ~(a->logs->own.plus | a->logs->own.minus);
    a->timers &= ~set;
    a->calls &= ~set;
    a->logs->active &= ~set;
    a->logs->waiting &= ~set;
}

static int find_longest(const struct accounts *a, uint64_t set)
{
    for (int place = 0; place < a->m.n; place++) {
        if (set & a->timers & pcs_bit(a->m.order[place]))
            return a->m.order[place];
    }
    return -1;
}

static uint64_t with_word(const struct accounts *a, uint64_t set, const char *words)
{
    for (int i = -1; (i = pcs_next_metric(set, i)) >= 0;)
        set &= pcs_log_has_word(a->logs->metrics[i].title, words) ? set : ~pcs_bit(i);
    return set;
}

/* @return the standard deviation of a sum after @p timer is added to its subtrahends, or taken out
 */
static double sd_otherwise(const struct accounts *a, struct pcs_sum sum, int timer)
{
    return pcs_moments_of(&a->m, (struct pcs_sum){sum.plus, sum.minus ^ pcs_bit(timer)}).sd;
}

/* @return whether no timer of @p set is in the sum, or missing from it, only for its length */
static bool is_steadiest(const struct accounts *a, struct pcs_sum sum, uint64_t set)
{
    for (int i = -1; (i = pcs_next_metric(set, i)) >= 0;) {
        if (sd_otherwise(a, sum, i) < 0.9 * pcs_moments_of(&a->m, sum).sd)
            return false;
    }
    return true;
}

/* ---- totals ---------------------------------------------------------------------------------- */

/* @return whether the name of a total of work says at least as much as those of its parts */
static bool outranks(const struct accounts *a, int total, uint64_t parts)
{
    const enum pcs_log_role role = a->logs->metrics[total].name.role;
    uint64_t greater = pcs_metrics_with_role(a->logs, PCS_LOG_COMPUTE);

    for (int other = PCS_LOG_FORWARD; other <= PCS_LOG_BACKWARD; other++)
        greater |=
            other != (int)role ? pcs_metrics_with_role(a->logs, (enum pcs_log_role)other) : 0;
    return role == PCS_LOG_COMPUTE || (role < PCS_LOG_COMMUNICATION && !(parts & greater));
}

/* A step holds all the waiting, so no further timers make it more even.
 * @return whether @p timer is as even as a step that contains @p parts */
static bool may_be_step(const struct accounts *a, int timer, uint64_t parts, uint64_t others)
{
    const uint64_t further = others & a->timers & (a->calls | a->unknown);

    return pcs_sum_evens_out(a->logs, pcs_bit(timer), parts) &&
           !(further & a->calls && pcs_sum_adds_waiting(a->logs, pcs_sum_of(pcs_bit(timer)),
                                                        pcs_sum_of(pcs_bit(timer) | further)));
}

static void settle_total(struct accounts *a, int total, uint64_t parts)
{
    const bool is_even = may_be_step(a, total, parts, ~parts & ~pcs_bit(total));
    const bool adds_transfer =
        !(parts & ~a->unknown) &&
        pcs_sum_is_common(
            a->logs, (struct pcs_sum){pcs_bit(total), pcs_sum_find_most_uneven(a->logs, parts)});

    /* The step decides which timers of communication block. */
    if (a->calls & pcs_bit(total) && (!is_even || !(parts & ~(a->calls | a->unknown))))
        a->call_parts = (struct pcs_sum){pcs_bit(total), parts & (a->calls | a->unknown)};
    else if (!(parts & (a->calls | a->wholes)) && (!is_even || !(parts & a->unknown)) &&
             (outranks(a, total, parts) || adds_transfer))
        leave_out(a, parts);
    else if (is_even && !a->wholes && total == a->m.order[0])
        a->wholes = pcs_bit(total);
    else
        leave_out(a, pcs_bit(total));
}

/* The mean of three or more independent ranks varies less than the ranks differ. */
static bool varies_with_steps(const struct pcs_logs *logs, struct pcs_sum timer)
{
    return pcs_sum_is_common(logs, timer) ||
           (logs->import->ranks.n > 2 &&
            pcs_sum_unevenness(logs, timer) < pcs_sum_describe(logs, timer).swing);
}

/* The longest timer is the step if it is equal on all ranks and varies with the steps. A pass may
   then hold the collective instead, and an unknown time far beyond all others may be a rate. */
static void find_step(struct accounts *a)
{
    const int i = a->m.order[0];
    const uint64_t others = a->timers & ~pcs_bit(i);
    const bool may_be_rate = a->unknown & pcs_bit(i) &&
                             a->m.mean[i] > 3 * pcs_moments_of(&a->m, pcs_sum_of(others)).mean;
    const struct pcs_sum rest = {
        pcs_bit(i), pcs_moments_find_parts(&a->m, pcs_sum_of(pcs_bit(i)), others, GAPS[2])};
    const bool holds_calls = rest.minus & a->calls &&
                             2 * pcs_moments_of(&a->m, rest).sd < sqrt(a->m.covariance[i][i]) &&
                             2 * pcs_sum_unevenness(a->logs, pcs_sum_of(rest.plus)) <
                                 pcs_sum_unevenness(a->logs, pcs_sum_of(rest.minus & a->calls));

    if (!a->wholes && a->m.n > 0 && a->logs->metrics[i].name.role >= PCS_LOG_OPTIMIZER &&
        !(a->calls & pcs_bit(i)) && !may_be_rate &&
        (holds_calls ||
         (varies_with_steps(a->logs, pcs_sum_of(pcs_bit(i))) && may_be_step(a, i, others, others))))
        a->wholes = pcs_bit(i);
}

static double find_greatest_sd(const struct accounts *a, uint64_t set)
{
    double variance = 0;

    for (int i = -1; (i = pcs_next_metric(set, i)) >= 0;)
        variance = fmax(variance, a->m.covariance[i][i]);
    return sqrt(variance);
}

/* @return the timers of which @p total is the sum, or 0 */
static uint64_t find_parts(const struct accounts *a, int total, double gap_per_sd)
{
    const uint64_t parts = pcs_moments_find_parts(&a->m, pcs_sum_of(pcs_bit(total)), a->timers,
                                                  (struct pcs_gap){PCS_EVEN_SHARE, gap_per_sd});
    const struct pcs_sum less = {pcs_bit(total), parts};
    const struct pcs_rest rest = pcs_moments_of(&a->m, less);
    /* The noise of a short timer can hide that it varies with the total. Its length then decides,
       if the names agree that all are work, or that all are communication. */
    const uint64_t all = less.plus | parts;
    const bool is_exact =
        (!(all & ~a->calls) || !(all & (a->calls | a->unknown))) && 4 * fabs(rest.mean) < rest.sd;
    const bool is_sum =
        parts != pcs_first_metric(parts) &&
        pcs_moments_of(&a->m, pcs_sum_of(parts)).sd > 0.9 * sqrt(a->m.covariance[total][total]) &&
        4 * hypot(rest.sd, rest.mean / 10) < find_greatest_sd(a, less.plus | parts) &&
        rest.sd < PCS_TIMER_SHARE * a->m.mean[a->m.order[0]] &&
        (is_exact || is_steadiest(a, less, parts));

    return is_sum ? parts : 0;
}

static void find_totals(struct accounts *a)
{
    for (int place = a->m.n; place-- > 0;) {
        const int i = a->m.order[place];
        uint64_t parts = 0;
        for (size_t k = 1; !parts && a->timers & ~a->wholes & pcs_bit(i) && k < countof(GAPS); k++)
            parts = find_parts(a, i, GAPS[k].per_sd);
        if (parts)
            settle_total(a, i, parts);
    }
}

/* ---- communication --------------------------------------------------------------------------- */

static void subtract_overlap(struct accounts *a, int call, int overlap)
{
    struct pcs_log_metric *metric = &a->logs->metrics[call];
    const size_t cells = pcs_import_cells(a->logs->import);

    if ((a->logs->own.plus | a->logs->own.minus) & (pcs_bit(call) | pcs_bit(overlap)))
        return;
    for (size_t cell = 0; cell < cells; cell++)
        metric->seconds[cell] -= a->logs->metrics[overlap].seconds[cell];
    metric->overlap = a->logs->metrics[overlap].title;
    leave_out(a, pcs_bit(overlap));
    pcs_moments_measure(&a->m, a->logs, a->timers, false);
}

static void make_unknown(struct accounts *a, uint64_t set)
{
    for (int i = -1; (i = pcs_next_metric(set, i)) >= 0;)
        a->logs->metrics[i].name.role = PCS_LOG_UNKNOWN;
    a->calls &= ~set;
    a->unknown |= set;
}

/* Without timers of the work, only the names say whether a part of the communication blocks. */
static void find_exposed(struct accounts *a)
{
    const uint64_t overlaps = with_word(a, a->calls | a->unknown, " overlap overlapped "),
                   exposed = with_word(a, a->calls, " exposed ");
    const int call = find_longest(a, a->calls & ~overlaps), overlap = find_longest(a, overlaps);

    if (call >= 0 && exposed && pcs_sum_fits(a->logs, exposed, pcs_sum_of(pcs_bit(call))))
        leave_out(a, (pcs_bit(call) | overlaps) & ~exposed);
    else if (call >= 0 && overlap >= 0 && !with_word(a, pcs_bit(call), " wait ") &&
             pcs_sum_fits(a->logs, overlaps, pcs_sum_of(pcs_bit(call))))
        subtract_overlap(a, call, overlap);
    make_unknown(a, overlaps);
}

/* @return those of @p timers that rise and fall with the waiting in @p calls */
static uint64_t find_echoes(const struct accounts *a, uint64_t timers, uint64_t calls)
{
    for (int i = -1; (i = pcs_next_metric(timers, i)) >= 0;) {
        if (!(1.25 * sd_otherwise(a, pcs_sum_of(calls), i) <
              pcs_moments_of(&a->m, pcs_sum_of(calls)).sd))
            timers &= ~pcs_bit(i);
    }
    return timers;
}

/** The whole step, or nothing, less the timers of the work and of the collective. */
struct balance {
    struct pcs_sum rest;
    double sd;
};

/* A later balance must be twice as steady as an earlier one without an overlap, which is simpler.
 */
static void try_gap(const struct accounts *a, struct pcs_sum rest, struct pcs_gap gap,
                    struct balance *best)
{
    rest.minus |= pcs_moments_find_parts(&a->m, rest, a->timers & ~a->wholes, gap);
    const double sd = pcs_moments_of(&a->m, rest).sd;

    if ((rest.minus & a->call_parts.plus && rest.minus & a->call_parts.minus) ||
        2 * pcs_moments_of(&a->m, rest).mean >
            pcs_moments_of(&a->m, pcs_sum_of(rest.minus & ~a->calls)).mean)
        return;
    if (rest.plus & ~a->wholes && gap.share > PCS_SAME_SHARE &&
        pcs_moments_of(&a->m, (struct pcs_sum){rest.plus & a->wholes, rest.minus}).sd < 1.1 * sd)
        return; /* Only its length suggests this overlap. */
    if (rest.minus & a->calls && rest.minus & ~a->calls &&
        (best->rest.plus & ~a->wholes ? 1 : 2) * sd < best->sd - 1e-9 &&
        (a->is_guess ? 1.5 : 3) * sd <
            pcs_moments_of(&a->m, pcs_sum_of(rest.minus & a->calls)).sd &&
        (a->is_guess || is_steadiest(a, rest, a->timers & ~a->wholes & ~a->calls & ~rest.plus)))
        *best = (struct balance){rest, sd};
}

static void try_balance(const struct accounts *a, struct pcs_sum rest, struct balance *best)
{
    for (size_t i = 0; i < (a->wholes ? countof(GAPS) : 1); i++)
        try_gap(a, rest, GAPS[i], best);
}

/* Without a step, the sum must be equal on all ranks. An overlap is taken from the collective. */
static struct balance find_balance(const struct accounts *a)
{
    const uint64_t step = a->wholes ? pcs_bit(find_longest(a, a->wholes)) : 0;
    const int longest = find_longest(a, a->calls);
    struct balance best = {.sd = INFINITY};

    try_balance(a, (struct pcs_sum){step, step ? 0 : a->calls}, &best);
    for (int place = 0; !step && place < a->m.n; place++) {
        if (a->calls & pcs_bit(a->m.order[place]))
            try_balance(a, (struct pcs_sum){0, pcs_bit(a->m.order[place])}, &best);
    }
    for (int i = -1; (i = pcs_next_metric(a->timers & a->unknown & ~a->calls, i)) >= 0;) {
        if (pcs_sum_fits(a->logs, pcs_bit(i), pcs_sum_of(pcs_bit(longest))))
            try_balance(a, (struct pcs_sum){step | pcs_bit(i), pcs_bit(longest)}, &best);
    }
    return best;
}

/* The timers that add up to the step are the right ones, whatever the others are called.
 * @return whether there are such timers */
static bool close_step(struct accounts *a)
{
    if (!a->wholes)
        pcs_moments_measure(&a->m, a->logs, a->timers, true);
    if (find_longest(a, a->calls) < 0)
        return false;
    const struct balance balance = find_balance(a);
    const uint64_t others = a->timers & ~a->wholes & ~balance.rest.minus & ~balance.rest.plus;
    const int call = find_longest(a, a->calls),
              overlap = find_longest(a, balance.rest.plus & ~a->wholes);
    const uint64_t echoes = find_echoes(a, others & a->calls, balance.rest.minus & a->calls);

    /* Without a step, a second collective can balance other work. */
    if (!balance.rest.minus ||
        (!a->wholes &&
         pcs_moments_of(&a->m, pcs_sum_of(others & a->calls & ~echoes)).sd > 2 * balance.sd))
        return false;
    /* Without a step, a pass may hold the collective, and the optimizer may follow it. */
    const uint64_t judged = a->wholes || balance.rest.minus & a->unknown & ~a->calls
                                ? others
                                : a->calls | a->unknown |
                                      pcs_metrics_with_role(a->logs, PCS_LOG_DATA) |
                                      pcs_metrics_with_role(a->logs, PCS_LOG_PART);
    const uint64_t counted = balance.rest.minus & a->call_parts.plus ? a->call_parts.minus : 0;
    double gap_s = pcs_moments_of(&a->m, balance.rest).mean;
    for (int i = -1; (i = pcs_next_metric(others & judged, i)) >= 0;) {
        const bool disturbs = sd_otherwise(a, balance.rest, i) > 2 * balance.sd + 1e-9;
        if (!disturbs && pcs_bit(i) & ~counted && a->m.mean[i] < gap_s)
            gap_s -= a->m.mean[i]; /* The step has room for this timer. */
        else if (a->wholes || disturbs)
            leave_out(a, pcs_bit(i));
    }
    if (overlap >= 0)
        subtract_overlap(a, call, overlap);
    a->logs->waiting |= balance.rest.minus & a->calls & (a->unknown | a->call_parts.minus);
    return true;
}

/* All ranks leave a collective together, so the transfer is common to them. A timer that adds
 * something else to the other timers, or that differs at random, may run beside the work. */
static bool may_be_hidden(const struct accounts *a, uint64_t call, uint64_t exposed)
{
    const struct pcs_sum step = pcs_sum_of(pcs_first_metric(a->wholes));
    const uint64_t others = a->calls & ~call, echoes = find_echoes(a, others, call);
    const struct pcs_sum time = {call, echoes ? others : 0};

    if (!others || pcs_sum_mean(a->logs, time) < PCS_EVEN_SHARE * pcs_sum_mean(a->logs, step) ||
        pcs_sum_is_common(a->logs, time))
        return false;
    if (echoes)
        return !pcs_sum_is_common(a->logs, pcs_sum_of(echoes));
    if (pcs_sum_find_most_uneven(a->logs, a->calls) & exposed)
        return true;
    /* If the last rank spends no time in the others, this timer has the transfer. */
    return pcs_sum_describe(a->logs, pcs_sum_of(others)).lowest >
               PCS_TIMER_SHARE / 2 * pcs_sum_mean(a->logs, step) &&
           (exposed || pcs_sum_unevenness(a->logs, time) > pcs_sum_unevenness(a->logs, step)) &&
           pcs_sum_is_independent(a->logs, time);
}

static void doubt_calls(struct accounts *a)
{
    const uint64_t exposed = with_word(a, a->calls, " exposed ");

    for (int place = a->m.n; a->wholes && place-- > 0;) {
        const uint64_t call = a->calls & ~a->unknown & ~exposed & pcs_bit(a->m.order[place]);
        if (call && may_be_hidden(a, call, exposed)) {
            a->logs->may_be_hidden |= exposed ? 0 : call;
            make_unknown(a, call);
        }
    }
}

/* Collectives that run in turn stay, and are summed. */
static void leave_out_inner_calls(struct accounts *a)
{
    const uint64_t calls = a->calls & (a->is_guess ? a->timers : ~a->unknown | a->logs->waiting);
    const int longest = find_longest(a, calls);

    if (longest < 0 || calls == pcs_bit(longest))
        return;
    const struct pcs_sum outer = pcs_sum_of(pcs_bit(longest)),
                         rest = {outer.plus, calls & ~outer.plus};
    /* An exposed time differs from the whole communication by what each rank hides. */
    if (outer.plus & a->unknown & ~a->logs->waiting && !pcs_sum_is_common(a->logs, rest))
        return;
    if (pcs_sum_mean(a->logs, rest) > -PCS_SAME_SHARE * pcs_sum_mean(a->logs, outer) &&
        (4 * pcs_moments_of(&a->m, rest).sd < pcs_moments_of(&a->m, outer).sd ||
         (pcs_sum_fits(a->logs, rest.minus, outer) &&
          pcs_sum_follows(a->logs, outer, pcs_sum_of(rest.minus))))) {
        leave_out(a, rest.minus);
        a->logs->waiting |= outer.plus & a->unknown;
    }
}

void pcs_logs_close_accounts(struct pcs_logs *logs, bool is_guess)
{
    const uint64_t timers =
        logs->active & ~logs->sparse & ~pcs_metrics_with_role(logs, PCS_LOG_ASIDE);
    struct accounts a = {.logs = logs,
                         .is_guess = is_guess,
                         .timers = timers,
                         .wholes = pcs_metrics_with_role(logs, PCS_LOG_WHOLE) & timers,
                         .calls =
                             pcs_metrics_with_role(logs, PCS_LOG_COMMUNICATION) | logs->waiting,
                         .unknown = pcs_metrics_with_role(logs, PCS_LOG_UNKNOWN)};

    if (timers == pcs_first_metric(timers))
        return;
    pcs_moments_measure(&a.m, logs, timers, false);
    find_exposed(&a);
    find_step(&a);
    find_totals(&a);
    for (int i = -1; (i = pcs_next_metric(a.wholes, i)) >= 0;)
        logs->metrics[i].name.role = PCS_LOG_WHOLE;
    for (int i = -1; (i = pcs_next_metric(a.calls, i)) >= 0;)
        a.calls |= find_echoes(&a, a.unknown & a.timers & ~a.wholes & ~a.calls, pcs_bit(i));
    if (close_step(&a))
        return;
    doubt_calls(&a);
    leave_out_inner_calls(&a);
    for (int i = -1;
         is_guess && a.calls && (i = pcs_next_metric(a.unknown & a.timers & ~a.calls, i)) >= 0;) {
        if (pcs_sum_lies_in_transfer(logs, pcs_bit(i), a.calls) && find_longest(&a, a.calls) >= 0)
            subtract_overlap(&a, find_longest(&a, a.calls), i);
    }
}
