/*
 * Removes the metrics that other metrics contain or repeat, so that no time counts twice.
 */
#include <string.h>

#include "workloads/import/logs/blocking.h"

void pcs_metrics_set_aside(struct pcs_logs *logs, uint64_t set, const char *why)
{
    for (int i = -1; (i = pcs_next_metric(set & logs->active, i)) >= 0;)
        logs->metrics[i].why_unused = why;
    logs->active &= ~set;
}

uint64_t pcs_metrics_of_work(const struct pcs_logs *logs)
{
    uint64_t set = 0;

    for (int role = PCS_LOG_COMPUTE; role <= PCS_LOG_PART; role++)
        set |= pcs_metrics_with_role(logs, (enum pcs_log_role)role);
    return set;
}

static double mean_of(const struct pcs_logs *logs, uint64_t set)
{
    return pcs_sum_describe(logs, pcs_sum_of(set)).mean;
}

/* A "step" that is much shorter than the passes is the optimizer's, as in DeepSpeed. */
static void find_optimizer_step(struct pcs_logs *logs)
{
    const int forward = pcs_next_metric(pcs_metrics_with_role(logs, PCS_LOG_FORWARD), -1);
    const int backward = pcs_next_metric(pcs_metrics_with_role(logs, PCS_LOG_BACKWARD), -1);

    const uint64_t passes = forward >= 0 && backward >= 0
                                ? pcs_bit(forward) | pcs_bit(backward)
                                : pcs_metrics_with_role(logs, PCS_LOG_COMPUTE);
    const int first = pcs_next_metric(passes, -1);
    for (int i = -1;
         first >= 0 && (i = pcs_next_metric(pcs_metrics_with_role(logs, PCS_LOG_WHOLE), i)) >= 0;) {
        struct pcs_log_name *name = &logs->metrics[i].name;
        if (strstr(name->words, " step ") &&
            logs->metrics[i].has_unit == logs->metrics[first].has_unit &&
            mean_of(logs, pcs_bit(i)) < 0.5 * mean_of(logs, passes)) {
            name->role = PCS_LOG_OPTIMIZER;
            strcpy(name->words, " optimizer ");
        }
    }
}

static bool repeats(const struct pcs_logs *logs, int copy, int original)
{
    const struct pcs_log_metric *a = &logs->metrics[copy], *b = &logs->metrics[original];
    const bool is_coarser = a->unit_s != b->unit_s ? a->unit_s > b->unit_s : copy > original;

    return (a->name.role == b->name.role ? is_coarser : a->name.role == PCS_LOG_UNKNOWN) &&
           pcs_sum_find_addends(logs, copy, pcs_bit(original));
}

static bool is_nested(const struct pcs_logs *logs, int inner, int outer)
{
    const struct pcs_log_name *a = &logs->metrics[inner].name, *b = &logs->metrics[outer].name;
    bool is_named = a->role == b->role && pcs_log_name_is_inside(a, b);

    if (a->role == PCS_LOG_WHOLE)
        return false;
    /* Megatron fetches the batch inside its forward timer. */
    if (strstr(a->words, " batch generator ") && strstr(b->words, " forward ") &&
        b->role != PCS_LOG_COMMUNICATION)
        is_named =
            pcs_sum_follows(logs, pcs_sum_of(pcs_bit(outer)), pcs_bit(inner)) != PCS_EXCLUDES;
    if (a->role == PCS_LOG_COMMUNICATION && b->role == a->role && !is_named)
        is_named =
            pcs_sum_follows(logs, pcs_sum_of(pcs_bit(outer)), pcs_bit(inner)) == PCS_INCLUDES;
    /* A plain "sync" beside "grad_sync" may be the wait for the rank's own GPU. */
    if (is_named && b->role == PCS_LOG_COMMUNICATION &&
        !pcs_log_names_collective(logs->metrics[outer].title))
        is_named =
            pcs_sum_follows(logs, pcs_sum_of(pcs_bit(outer)), pcs_bit(inner)) != PCS_EXCLUDES &&
            !pcs_blocking_examine(logs, pcs_sum_of(pcs_bit(outer)), pcs_bit(inner)).offsets_work;
    return is_named && pcs_sum_fits(logs, pcs_bit(inner), pcs_sum_of(pcs_bit(outer)));
}

/* A metric that is the sum of others is replaced by them, which separates work from waiting. */
static void split_sums(struct pcs_logs *logs, enum pcs_log_role role, uint64_t candidates)
{
    for (int i = -1; (i = pcs_next_metric(pcs_metrics_with_role(logs, role), i)) >= 0;) {
        const uint64_t addends = pcs_sum_find_addends(logs, i, candidates & logs->active);
        const bool keeps_role = addends & pcs_metrics_with_role(logs, role);
        const bool has_passes = (addends & pcs_metrics_with_role(logs, PCS_LOG_FORWARD)) &&
                                (addends & pcs_metrics_with_role(logs, PCS_LOG_BACKWARD));
        if (__builtin_popcountll(addends) < 2 ||
            !(keeps_role || has_passes || role == PCS_LOG_UNKNOWN))
            continue;
        pcs_metrics_set_aside(logs, pcs_bit(i), "the sum of others");
        logs->disjoint |= addends;
    }
}

/* If total = data + step_time, then step_time is only a part of the step. */
static void demote_partial_steps(struct pcs_logs *logs)
{
    for (int i = -1; (i = pcs_next_metric(pcs_metrics_with_role(logs, PCS_LOG_WHOLE), i)) >= 0;) {
        const uint64_t wholes = pcs_metrics_with_role(logs, PCS_LOG_WHOLE);
        const uint64_t addends =
            wholes == pcs_bit(i) ? 0 : pcs_sum_find_addends(logs, i, logs->active);
        for (int part = -1; (part = pcs_next_metric(addends & wholes, part)) >= 0;)
            logs->metrics[part].name.role = PCS_LOG_COMPUTE;
    }
}

static void drop_pairs(struct pcs_logs *logs,
                       bool (*is_redundant)(const struct pcs_logs *, int, int), const char *why)
{
    for (int i = -1; (i = pcs_next_metric(logs->active & ~logs->disjoint, i)) >= 0;) {
        for (int other = -1; (other = pcs_next_metric(logs->active & ~pcs_bit(i), other)) >= 0;) {
            if (is_redundant(logs, i, other))
                pcs_metrics_set_aside(logs, pcs_bit(i), why);
        }
    }
}

/* A compute time contains the passes, and possibly the optimizer and other parts. */
static void drop_inside_compute(struct pcs_logs *logs)
{
    const struct pcs_sum compute = pcs_sum_of(pcs_metrics_with_role(logs, PCS_LOG_COMPUTE));
    const uint64_t forward = pcs_metrics_with_role(logs, PCS_LOG_FORWARD),
                   backward = pcs_metrics_with_role(logs, PCS_LOG_BACKWARD);
    const uint64_t optimizer = pcs_metrics_with_role(logs, PCS_LOG_OPTIMIZER);
    uint64_t inside = forward | backward;

    if (!compute.plus)
        return;
    const char *title = logs->metrics[pcs_next_metric(compute.plus, -1)].title;
    if (forward && backward && pcs_log_has_word(title, " forward fwd ")) {
        /* Megatron's forward-backward also includes the pipeline's and the gradients' waiting. */
        pcs_metrics_set_aside(logs, compute.plus, "contains others");
        return;
    }
    if (!(forward && backward) && !pcs_sum_fits(logs, inside, compute))
        inside = 0; /* "compute" is the other pass */
    if (forward && backward && pcs_sum_fits(logs, inside | optimizer, compute))
        inside |= optimizer;
    for (int i = -1; (i = pcs_next_metric(pcs_metrics_of_work(logs) & ~compute.plus, i)) >= 0;) {
        if (pcs_log_has_word(title, " own busy ") && pcs_sum_fits(logs, pcs_bit(i), compute))
            inside |= pcs_bit(i);
    }
    pcs_metrics_set_aside(logs, inside, "part of another");
}

void pcs_metrics_remove_overlaps(struct pcs_logs *logs)
{
    const uint64_t communication = pcs_metrics_with_role(logs, PCS_LOG_COMMUNICATION);

    find_optimizer_step(logs);
    split_sums(logs, PCS_LOG_BACKWARD,
               pcs_metrics_with_role(logs, PCS_LOG_BACKWARD) | communication);
    split_sums(logs, PCS_LOG_COMMUNICATION, communication);
    drop_pairs(logs, repeats, "repeats another");
    drop_pairs(logs, is_nested, "part of another");
    demote_partial_steps(logs);
    split_sums(logs, PCS_LOG_COMPUTE, pcs_metrics_of_work(logs) | communication);
    split_sums(logs, PCS_LOG_UNKNOWN, logs->active);
    drop_inside_compute(logs);
}
