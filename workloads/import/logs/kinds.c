#include "workloads/import/logs/kinds.h"

#include <math.h>

static uint64_t with_role(const struct pcs_logs *logs, enum pcs_log_role role)
{
    return pcs_metrics_with_role(logs, role) & ~logs->sparse;
}

uint64_t pcs_logs_find_longest(const struct pcs_logs *logs, uint64_t set)
{
    uint64_t longest = pcs_first_metric(set);

    for (int i = -1; (i = pcs_next_metric(set & ~longest, i)) >= 0;)
        longest =
            pcs_sum_mean(logs, (struct pcs_sum){pcs_bit(i), longest}) > 0 ? pcs_bit(i) : longest;
    return longest;
}

bool pcs_logs_cover_step(const struct pcs_logs *logs, uint64_t phases)
{
    return phases & with_role(logs, PCS_LOG_COMPUTE) ||
           (phases & with_role(logs, PCS_LOG_FORWARD) &&
            phases & with_role(logs, PCS_LOG_BACKWARD));
}

/* Other phases lie inside the compute time if they fill what the passes leave of it. */
static void leave_out_contents(const struct pcs_logs *logs, struct pcs_kinds *k)
{
    const uint64_t others = k->phases & ~k->compute;
    const uint64_t contents[] = {others, others & ~k->data, others & k->data};
    struct pcs_sum rest = {k->compute, k->passes};

    for (int i = 0; i < 3; i++) {
        const struct pcs_sum less = {rest.plus, rest.minus | contents[i]};
        if (4 * fabs(pcs_sum_mean(logs, less)) < pcs_set_mean(logs, contents[i]) &&
            pcs_sum_unevenness(logs, less) <= pcs_sum_unevenness(logs, rest) + 1e-9) {
            k->phases &= ~contents[i];
            rest = less;
            break;
        }
    }
    if (fabs(pcs_sum_mean(logs, rest)) < PCS_SAME_SHARE * pcs_set_mean(logs, k->compute))
        k->overlaps &= ~k->passes;
}

struct pcs_kinds pcs_logs_find_kinds(const struct pcs_logs *logs)
{
    struct pcs_kinds k = {.wholes = with_role(logs, PCS_LOG_WHOLE),
                          .data = with_role(logs, PCS_LOG_DATA),
                          .compute = with_role(logs, PCS_LOG_COMPUTE),
                          .passes =
                              with_role(logs, PCS_LOG_FORWARD) | with_role(logs, PCS_LOG_BACKWARD),
                          .blocked = with_role(logs, PCS_LOG_COMMUNICATION),
                          .phases = with_role(logs, PCS_LOG_PART)};

    uint64_t collectives = 0, syncs = 0;
    for (int i = -1; (i = pcs_next_metric(k.blocked, i)) >= 0;) {
        const char *title = logs->metrics[i].title;
        collectives |= pcs_log_names_collective(title) ? pcs_bit(i) : 0;
        syncs |= pcs_log_has_word(title, " sync synchronize synchronization ") ? pcs_bit(i) : 0;
    }
    /* A "wait" may be for the rank's data, and a "sync" beside a collective for its GPU. */
    k.waits = logs->adds_untimed
                  ? 0
                  : k.blocked & ~(collectives ? collectives : syncs) & ~logs->own.minus;
    k.blocked = (k.blocked & ~k.waits) | logs->waiting;
    k.unknown = (with_role(logs, PCS_LOG_UNKNOWN) | k.waits) & ~logs->waiting;
    const uint64_t step =
        pcs_logs_find_longest(logs, k.wholes); /* Others may differ only by the loading. */
    if (k.wholes != step && pcs_sum_fits(logs, step, pcs_sum_of((k.wholes & ~step) | k.data)) &&
        __builtin_popcountll(k.wholes) == 2)
        k.wholes = step;
    k.overlaps = k.compute ? k.passes : 0;
    for (int role = PCS_LOG_COMPUTE; role < PCS_LOG_PART; role++) {
        const uint64_t same = with_role(logs, (enum pcs_log_role)role);
        const uint64_t longest = pcs_logs_find_longest(logs, same);
        k.phases |= longest & ~k.overlaps;
        for (int i = -1; (i = pcs_next_metric(same & ~longest, i)) >= 0;) {
            const struct pcs_log_name *outer = &logs->metrics[pcs_next_metric(longest, -1)].name;
            k.overlaps |= pcs_log_name_is_inside(&logs->metrics[i].name, outer) ? 0 : pcs_bit(i);
        }
    }
    if (k.compute && k.passes)
        leave_out_contents(logs, &k);
    k.phases = pcs_logs_cover_step(logs, k.phases) ? k.phases : 0;
    k.all = k.phases ? k.phases | (k.overlaps & ~(k.compute ? k.passes : 0)) : 0;
    return k;
}

uint64_t pcs_logs_correct_roles(struct pcs_logs *logs)
{
    const uint64_t blocked = with_role(logs, PCS_LOG_COMMUNICATION);
    const bool has_compute = with_role(logs, PCS_LOG_COMPUTE);
    const bool is_timed[PCS_LOG_PART] = {
        [PCS_LOG_OTHER] = true,
        [PCS_LOG_COMPUTE] = has_compute || with_role(logs, PCS_LOG_BACKWARD),
        [PCS_LOG_FORWARD] = has_compute || with_role(logs, PCS_LOG_FORWARD),
        [PCS_LOG_BACKWARD] = has_compute || with_role(logs, PCS_LOG_BACKWARD),
        [PCS_LOG_DATA] = with_role(logs, PCS_LOG_DATA),
        [PCS_LOG_OPTIMIZER] = with_role(logs, PCS_LOG_OPTIMIZER)};
    uint64_t joined = 0;

    for (int i = -1; (i = pcs_next_metric(blocked | with_role(logs, PCS_LOG_UNKNOWN), i)) >= 0;) {
        struct pcs_log_name *name = &logs->metrics[i].name;
        if (!is_timed[name->phase] &&
            (blocked & pcs_bit(i) || (name->phase <= PCS_LOG_BACKWARD &&
                                      pcs_log_names_collective(logs->metrics[i].title)))) {
            name->role = name->phase;
            joined |= blocked & pcs_bit(i);
        }
    }
    const uint64_t wholes = with_role(logs, PCS_LOG_WHOLE);
    const struct pcs_kinds k = pcs_logs_find_kinds(logs);
    for (int i = -1; k.phases && (i = pcs_next_metric(wholes, i)) >= 0;) {
        struct pcs_log_metric *metric = &logs->metrics[i];
        if (2 * pcs_set_mean(logs, pcs_bit(i)) <
            pcs_set_mean(logs, k.compute ? k.compute : k.passes))
            metric->name.role =
                pcs_log_has_word(metric->title, " step ") ? PCS_LOG_OPTIMIZER : PCS_LOG_UNKNOWN;
    }
    return joined;
}

double pcs_logs_misfit(const struct pcs_logs *logs, const struct pcs_kinds *k, uint64_t work)
{
    if (k->blocked)
        return pcs_sum_unevenness(logs, pcs_sum_of(work | k->blocked));
    return k->wholes ? pcs_sum_describe(logs, (struct pcs_sum){pcs_first_metric(k->wholes), work})
                           .lowest_swing
                     : 0;
}

uint64_t pcs_logs_find_nested(const struct pcs_logs *logs, const struct pcs_kinds *k)
{
    const double noise_s = PCS_TIMER_SHARE / 4 * pcs_set_mean(logs, k->compute);
    uint64_t nested = 0;

    for (int i = -1; k->compute && (i = pcs_next_metric(k->phases & ~k->compute, i)) >= 0;) {
        if (pcs_sum_follows(logs, pcs_sum_of(k->compute), pcs_sum_of(pcs_bit(i))) ||
            (!k->blocked && pcs_sum_unevenness(logs, pcs_sum_of(pcs_bit(i))) > noise_s &&
             pcs_logs_misfit(logs, k, k->phases & ~pcs_bit(i)) <
                 0.85 * pcs_logs_misfit(logs, k, k->phases)))
            nested |= pcs_bit(i);
    }
    return nested;
}

/* The pass then makes up for differences in the other phases, or rises with the waiting. */
bool pcs_logs_pass_holds_collective(const struct pcs_logs *logs, const struct pcs_kinds *k)
{
    const struct pcs_sum phases = pcs_sum_of(k->phases),
                         pass = pcs_sum_of(k->phases &
                                           (k->compute | with_role(logs, PCS_LOG_BACKWARD)));

    if (!k->phases || !k->blocked || !pcs_sum_fits(logs, k->blocked, pass))
        return false;
    const double unevenness = 2 * pcs_sum_unevenness(logs, phases),
                 swing = pcs_sum_describe(logs, phases).swing;
    return unevenness < pcs_sum_unevenness(logs, pass) ||
           (unevenness < swing &&
            1.5 * pcs_sum_describe(logs, (struct pcs_sum){k->phases, k->blocked}).swing < swing) ||
           pcs_sum_follows(logs, pass, pcs_sum_of(k->blocked));
}

/* A timer of the transfer alone is even, and so contradicts nothing. */
bool pcs_logs_contradict(const struct pcs_logs *logs, struct pcs_sum own, uint64_t blocked)
{
    const struct pcs_sum step = pcs_sum_plus(own, blocked);

    return blocked && !logs->options.has_stages && !pcs_sum_is_even(logs, step) &&
           pcs_sum_unevenness(logs, pcs_sum_of(blocked)) >
               PCS_EVEN_SHARE * pcs_sum_mean(logs, step);
}

const char *pcs_logs_find_fault(const struct pcs_logs *logs, const struct pcs_kinds *k,
                                struct pcs_sum own)
{
    const struct pcs_sum step = pcs_sum_of(pcs_logs_find_longest(logs, k->wholes));
    const struct pcs_sum_figures figures = pcs_sum_describe(logs, own);

    if (step.plus && !(own.plus & k->wholes) && pcs_sum_is_even(logs, step) &&
        figures.highest > (1 + PCS_EVEN_SHARE) * pcs_sum_describe(logs, step).highest)
        return "may include each other, as the sum exceeds the step";
    if (own.minus && figures.in_unison > 0.5 && !pcs_sum_looks_like_waiting(logs, own.minus, own))
        return "may time only the transfer, as the rest of the step is equal on all ranks";
    return NULL;
}
