/*
 * All ranks leave a collective together, so the own time plus the time that a rank is blocked is
 * even across the ranks. These functions find the sums of metrics for which that holds.
 */
#include <math.h>

#include "workloads/import/logs/kinds.h"

struct search {
    const struct pcs_logs *logs;
    const struct pcs_kinds *k;
    struct pcs_sum best;
    double unevenness;
};

/* A later reading must be twice as even as an earlier one, which is closer to the names. */
static void try_phases(struct search *s, struct pcs_sum own)
{
    const struct pcs_sum step = pcs_sum_plus(own, s->k->blocked);
    const uint64_t unknown = own.plus & s->k->unknown;
    const double unevenness = pcs_sum_unevenness(s->logs, step);

    if (2 * unevenness < s->unevenness - 1e-9 &&
        (unknown || pcs_logs_cover_step(s->logs, own.plus)) &&
        pcs_sum_adds_waiting(s->logs, own, step) &&
        (!unknown || pcs_sum_looks_like_work(s->logs, unknown, pcs_sum_of(own.plus & ~unknown)))) {
        s->best = own;
        s->unevenness = unevenness;
    }
}

/* A timer that is equal on all ranks leaves an even sum even. It may be shared work, a part of
 * another timer, or a rate such as token_s.
 * @return whether the values fail to show that each of @p timers is rightly in or out of the sum */
static bool has_unconfirmed_timer(const struct search *s, uint64_t timers)
{
    const struct pcs_sum step = pcs_sum_plus(s->best, s->k->blocked);
    uint64_t unconfirmed = 0;

    for (int i = -1; (i = pcs_next_metric(timers, i)) >= 0;) {
        const double otherwise =
            pcs_sum_unevenness(s->logs, (struct pcs_sum){step.plus ^ pcs_bit(i), step.minus});
        if (2 * otherwise < s->unevenness - 1e-9)
            return true;
        unconfirmed |= otherwise < 2 * s->unevenness + 1e-9 ? pcs_bit(i) : 0;
    }
    return pcs_set_mean(s->logs, unconfirmed) > PCS_EVEN_SHARE * pcs_sum_mean(s->logs, s->best);
}

/* @return the known phases, if these are too few to make up the own time */
static uint64_t find_lone_phases(const struct pcs_logs *logs, const struct pcs_kinds *k)
{
    uint64_t phases = 0;

    for (int role = PCS_LOG_FORWARD; !k->all && role <= PCS_LOG_PART; role++)
        phases |= pcs_metrics_with_role(logs, (enum pcs_log_role)role);
    return phases & ~logs->sparse & ~k->blocked;
}

struct pcs_sum pcs_logs_confirm_phases(const struct pcs_logs *logs, const struct pcs_kinds *k)
{
    const uint64_t all = k->all, updates = all & pcs_metrics_with_role(logs, PCS_LOG_OPTIMIZER);
    const uint64_t lone = find_lone_phases(logs, k);
    struct search s = {.logs = logs, .k = k, .unevenness = INFINITY};

    if (!k->blocked)
        return s.best;
    try_phases(&s, pcs_sum_of(all));
    try_phases(&s, pcs_sum_of(k->phases));
    try_phases(&s, pcs_sum_of(all | k->unknown));
    if (lone)
        try_phases(&s, pcs_sum_of(lone | k->unknown));
    /* An unknown timer may be work. A phase may run inside another one, or in the background. */
    const uint64_t doubtful = k->unknown    ? k->unknown
                              : s.best.plus ? pcs_logs_find_nested(logs, k) | (all & k->data)
                                            : all & ~k->compute & ~k->passes & ~updates;
    for (int i = -1; (i = pcs_next_metric(doubtful, i)) >= 0;)
        try_phases(&s, pcs_sum_of(all ^ pcs_bit(i)));
    if (pcs_logs_pass_holds_collective(logs, k))
        try_phases(&s, (struct pcs_sum){k->phases, k->blocked});
    /* Other timers must lie inside the phases. */
    for (int i = -1; s.best.plus && (i = pcs_next_metric(k->unknown & ~s.best.plus, i)) >= 0;) {
        if (!pcs_sum_fits(logs, pcs_bit(i), pcs_sum_of(s.best.plus | k->blocked)) ||
            2 * pcs_sum_unevenness(logs, pcs_sum_plus(s.best, k->blocked | pcs_bit(i))) <
                s.unevenness - 1e-9)
            return pcs_sum_of(0);
    }
    if (s.best.plus && has_unconfirmed_timer(&s, lone | k->unknown))
        return pcs_sum_of(0);
    return s.best;
}

/* An optimizer after the collective makes a step uneven, which only the phases can explain. */
static bool holds_phases(const struct pcs_logs *logs, const struct pcs_kinds *k, struct pcs_sum own)
{
    return k->phases && own.minus && !(own.plus & k->data) &&
           pcs_sum_adds_waiting(logs, own, pcs_sum_of(k->phases | k->blocked)) &&
           pcs_sum_unevenness(logs, (struct pcs_sum){own.plus, own.minus | k->phases}) <
               PCS_TIMER_SHARE * pcs_set_mean(logs, own.plus);
}

/* A step's timer may lack the loading, or end before the collective. */
struct pcs_sum pcs_logs_subtract_collective(const struct pcs_logs *logs, const struct pcs_kinds *k)
{
    struct pcs_sum best = {};
    double least = INFINITY;

    for (int i = -1; k->blocked && (i = pcs_next_metric(k->wholes, i)) >= 0;) {
        for (int lacks = 0; lacks < 4; lacks++) {
            const struct pcs_sum own = {pcs_bit(i) | (lacks & 1 ? k->data : 0),
                                        lacks & 2 ? 0 : k->blocked};
            const struct pcs_sum step = pcs_sum_plus(own, k->blocked);
            if ((lacks ? 1.5 : 1) * pcs_sum_unevenness(logs, step) < least - 1e-9 &&
                (pcs_sum_adds_waiting(logs, own, step) || holds_phases(logs, k, own)) &&
                pcs_sum_fits(logs, own.minus, pcs_sum_of(pcs_bit(i))) &&
                pcs_sum_may_include(logs, own.plus, own.minus)) {
                least = pcs_sum_unevenness(logs, step);
                best = own;
            }
        }
    }
    return best;
}

/* Beside a whole step alone, an unknown name may also time work that ends with the collective. */
static bool is_waiting(const struct pcs_logs *logs, int metric, bool is_wait)
{
    const struct pcs_kinds k = pcs_logs_find_kinds(logs);
    const struct pcs_sum timer = pcs_sum_of(pcs_bit(metric));
    struct pcs_sum own = pcs_logs_confirm_phases(logs, &k);

    if (!own.plus && (is_wait || k.phases))
        own = pcs_logs_subtract_collective(logs, &k);
    return own.plus &&
           pcs_sum_unevenness(logs, pcs_sum_plus(own, timer.plus)) <
               pcs_sum_unevenness(logs, own) &&
           pcs_sum_mean(logs, own) >=
               (1 - PCS_SAME_SHARE) * pcs_set_mean(logs, is_wait ? 0 : k.phases) &&
           pcs_sum_looks_like_waiting(logs, pcs_bit(metric), own) &&
           (!own.minus || pcs_sum_has_outliers_below(pcs_sum_describe(logs, timer)));
}

void pcs_logs_recognize_waiting(struct pcs_logs *logs)
{
    const struct pcs_kinds k = pcs_logs_find_kinds(logs);

    /* Of two ranks, one may wait for its data while the other one computes longer. */
    if (!k.unknown || logs->import->ranks.n < 3 || pcs_logs_confirm_phases(logs, &k).plus)
        return;
    int best = pcs_next_metric(k.waits ? k.waits : k.unknown, -1);
    double least = INFINITY;
    for (int i = -1; k.phases && (i = pcs_next_metric(k.unknown, i)) >= 0;) {
        const double left = pcs_sum_unevenness(logs, pcs_sum_of(k.phases | k.blocked | pcs_bit(i)));
        best = left < least ? i : best;
        least = fmin(least, left);
    }
    if (!(k.waits & pcs_bit(best)) && pcs_sum_unevenness(logs, pcs_sum_of(pcs_bit(best))) <
                                          pcs_sum_unevenness(logs, pcs_sum_of(k.blocked)))
        return;
    logs->waiting |= pcs_bit(best);
    if (is_waiting(logs, best, k.waits & pcs_bit(best)))
        pcs_logs_close_accounts(logs, false);
    else
        logs->waiting &= ~pcs_bit(best);
}
