#include "workloads/import/logs/kinds.h"

#include <math.h>

static uint64_t with_role(const struct pcs_logs *logs, enum pcs_log_role role)
{
    return pcs_metrics_with_role(logs, role) & ~logs->sparse;
}

/* @return the metrics of a set that are parts of another one, as bwd_inner is of bwd */
static uint64_t find_inner(const struct pcs_logs *logs, uint64_t set)
{
    uint64_t inner = 0;

    for (int i = -1; (i = pcs_next_metric(set, i)) >= 0;) {
        for (int k = -1; (k = pcs_next_metric(set, k)) >= 0 && !(inner & pcs_bit(i));) {
            if (pcs_log_name_is_inside(&logs->metrics[i].name, &logs->metrics[k].name) &&
                pcs_sum_fits(logs, pcs_bit(i), pcs_sum_of(pcs_bit(k))))
                inner |= pcs_bit(i);
        }
    }
    return inner;
}

static uint64_t outer_with_role(const struct pcs_logs *logs, enum pcs_log_role role)
{
    const uint64_t set = with_role(logs, role);

    return set & ~find_inner(logs, set);
}

/* If the compute time is the sum of the passes and of some other phases, all these count once. */
static void leave_out_contents(const struct pcs_logs *logs, struct pcs_kinds *k)
{
    const uint64_t others = k->phases & ~k->compute;
    const uint64_t contents[] = {0, others & ~k->data, others & k->data, others};
    double least = PCS_SAME_SHARE * pcs_sum_mean(logs, pcs_sum_of(k->compute));

    for (size_t i = 0; i < sizeof contents / sizeof *contents; i++) {
        const double rest =
            fabs(pcs_sum_mean(logs, (struct pcs_sum){k->compute, k->passes | contents[i]}));
        if (rest < least) {
            least = rest;
            k->phases = pcs_first_metric(k->compute) | (others & ~contents[i]);
            k->overlaps &= ~k->passes;
        }
    }
}

struct pcs_kinds pcs_logs_find_kinds(const struct pcs_logs *logs)
{
    struct pcs_kinds k = {.wholes = with_role(logs, PCS_LOG_WHOLE),
                          .data = outer_with_role(logs, PCS_LOG_DATA),
                          .compute = outer_with_role(logs, PCS_LOG_COMPUTE),
                          .passes = outer_with_role(logs, PCS_LOG_FORWARD) |
                                    outer_with_role(logs, PCS_LOG_BACKWARD),
                          .unknown = with_role(logs, PCS_LOG_UNKNOWN),
                          .blocked = with_role(logs, PCS_LOG_COMMUNICATION),
                          .phases = with_role(logs, PCS_LOG_PART)};

    uint64_t syncs = 0; /* Beside a collective, a bare "sync" may be for the rank's own GPU. */
    for (int i = -1; (i = pcs_next_metric(k.blocked, i)) >= 0;)
        syncs |= pcs_log_names_collective(logs->metrics[i].title) ? 0 : pcs_bit(i);
    syncs = syncs == k.blocked ? 0 : syncs & ~logs->own.minus;
    k.blocked = (k.blocked & ~syncs) | logs->waiting;
    k.unknown = (k.unknown | syncs) & ~logs->waiting;
    /* Of timers that agree, apart from the loading, the longest is the step. */
    for (int i = -1;
         k.wholes != pcs_first_metric(k.wholes) && (i = pcs_next_metric(k.wholes, i)) >= 0;) {
        const uint64_t other = pcs_first_metric(k.wholes & ~pcs_bit(i));
        if (pcs_sum_fits(logs, pcs_bit(i), pcs_sum_of(other)) &&
            pcs_sum_fits(logs, other, pcs_sum_of(pcs_bit(i) | k.data)))
            k.wholes &= ~pcs_bit(i);
    }
    for (int i = -1; (i = pcs_next_metric(k.unknown, i)) >= 0;)
        k.waits |= pcs_log_name_read(logs->metrics[i].title).role == PCS_LOG_COMMUNICATION
                       ? pcs_bit(i)
                       : 0;
    k.overlaps = k.compute ? k.passes : 0;
    for (int role = PCS_LOG_COMPUTE; role < PCS_LOG_PART; role++) {
        const uint64_t same = outer_with_role(logs, (enum pcs_log_role)role);
        k.phases |= pcs_first_metric(same) & ~k.overlaps;
        k.overlaps |= same & ~pcs_first_metric(same);
    }
    if (k.compute && k.passes)
        leave_out_contents(logs, &k);
    k.phases = pcs_logs_cover_step(logs, k.phases) ? k.phases : 0;
    return k;
}

uint64_t pcs_logs_take_joined_phases(struct pcs_logs *logs)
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

    for (int i = -1; (i = pcs_next_metric(blocked, i)) >= 0;) {
        struct pcs_log_name *name = &logs->metrics[i].name;
        if (!is_timed[name->phase]) {
            name->role = name->phase;
            joined |= pcs_bit(i);
        }
    }
    return joined;
}

void pcs_logs_demote_short_steps(struct pcs_logs *logs)
{
    const uint64_t wholes = with_role(logs, PCS_LOG_WHOLE);
    const struct pcs_kinds k = pcs_logs_find_kinds(logs);

    for (int i = -1; k.phases && (i = pcs_next_metric(wholes, i)) >= 0;) {
        struct pcs_log_metric *metric = &logs->metrics[i];
        if (2 * pcs_sum_mean(logs, pcs_sum_of(pcs_bit(i))) <
            pcs_sum_mean(logs, pcs_sum_of(k.compute ? k.compute : k.passes)))
            metric->name.role =
                pcs_log_has_word(metric->title, " step ") ? PCS_LOG_OPTIMIZER : PCS_LOG_UNKNOWN;
    }
}

uint64_t pcs_logs_find_nested(const struct pcs_logs *logs, const struct pcs_kinds *k)
{
    uint64_t nested = 0;

    for (int i = -1; k->compute && (i = pcs_next_metric(k->phases & ~k->compute, i)) >= 0;)
        nested |=
            pcs_sum_follows(logs, pcs_sum_of(k->compute), pcs_sum_of(pcs_bit(i))) ? pcs_bit(i) : 0;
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

    return blocked && !logs->import->options->has_stages && !pcs_sum_is_even(logs, step) &&
           pcs_sum_unevenness(logs, pcs_sum_of(blocked)) >
               PCS_EVEN_SHARE * pcs_sum_mean(logs, step);
}
