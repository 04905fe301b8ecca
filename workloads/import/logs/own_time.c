/*
 * Decides which metrics add up to a rank's own time: the parts of the step if they are complete,
 * and otherwise the whole step less its communication.
 *
 * Names only propose; two facts about the values decide. Timers that do not overlap add up to the
 * whole step, and a whole step of a synchronous job is equally long ("level") on all ranks. Where
 * the values leave two readings that differ materially, the import is refused.
 */
#include <math.h>

#include "workloads/import/logs/blocking.h"

/* The share of a step that may be in no column, with and without a column of communication. */
#define UNCOVERED 0.05
#define UNCOVERED_WITH_TRANSFER 0.25

struct choice {
    struct pcs_logs *logs;
    struct pcs_sum own;
    uint64_t whole, communication;
    bool is_confirmed; /* the own time and the communication make up the whole step */
};

static int refuse_either(const struct choice *c, const char *cause, struct pcs_sum a,
                         struct pcs_sum b)
{
    return pcs_logs_refuse_readings(c->logs, cause, a, b);
}

static const char *name_unknown(const struct choice *c, uint64_t set, const char *meanings)
{
    struct pcs_string cause = {0};

    pcs_string_add(&cause, "a time of unknown meaning may be %s (%s)", meanings,
                   pcs_sum_format(c->logs, pcs_sum_of(set)));
    return pcs_import_keep(c->logs->import, &cause);
}

static bool is_negligible(const struct choice *c, uint64_t set)
{
    return !(pcs_sum_describe(c->logs, pcs_sum_of(set)).highest >
             PCS_NEGLIGIBLE * pcs_sum_describe(c->logs, c->own).mean);
}

/* @return whether adding the set to the sum evens out the set's differences between ranks */
static bool completes(const struct choice *c, struct pcs_sum sum, uint64_t set)
{
    return set && pcs_sum_is_level(c->logs, pcs_sum_plus(sum, set), pcs_sum_of(set));
}

/* ---- from parts ---- */

static int refuse_uneven_communication(const struct choice *c, uint64_t open)
{
    c->logs->own = c->own;
    if (pcs_logs_check_lone_wait(c->logs, true) < 0)
        return -1;
    return refuse_either(c,
                         "the communication differs between ranks far more than the parts, "
                         "which either include it or lack a phase",
                         c->own, pcs_sum_minus(c->own, open));
}

/* Under DDP the backward timer includes the allreduce, whether or not that has its own timer. */
static int subtract_inner_communication(struct choice *c)
{
    const struct pcs_logs *logs = c->logs;
    const uint64_t open = c->communication & ~logs->disjoint;

    if (!open || completes(c, c->own, c->communication))
        return 0;
    const enum pcs_inclusion inclusion = pcs_sum_includes_blocking(logs, c->own, open);
    if (inclusion == PCS_INCLUDES)
        c->own = pcs_sum_minus(c->own, open);
    if (inclusion != PCS_UNCLEAR)
        return 0;
    if (pcs_sum_fits(logs, open, c->own) && pcs_sum_is_level(logs, c->own, pcs_sum_of(open))) {
        const struct pcs_sum_figures own = pcs_sum_describe(logs, c->own);
        if (own.spread <= PCS_WHOLE_STEP_SPREAD * own.mean &&
            !pcs_metrics_with_role(logs, PCS_LOG_COMPUTE)) {
            c->own = pcs_sum_minus(c->own, open);
            return 0;
        }
        if (!c->whole && !is_negligible(c, open))
            return refuse_uneven_communication(c, open);
    }
    for (int i = -1; (i = pcs_next_metric(open, i)) >= 0;) {
        for (int part = -1; (part = pcs_next_metric(c->own.plus, part)) >= 0;) {
            const struct pcs_sum outer = pcs_sum_of(pcs_bit(part));
            if (pcs_sum_fits(logs, pcs_bit(i), outer) &&
                (pcs_log_name_is_inside(&logs->metrics[i].name, &logs->metrics[part].name) ||
                 pcs_sum_follows(logs, outer, pcs_bit(i)) == PCS_INCLUDES))
                c->own = pcs_sum_minus(c->own, pcs_bit(i));
        }
    }
    return 0;
}

/* A part whose variation appears one to one in a larger part may be counted twice. */
static int check_hidden_overlap(struct choice *c)
{
    const struct pcs_logs *logs = c->logs;
    const uint64_t compute = pcs_metrics_with_role(logs, PCS_LOG_COMPUTE);

    for (int i = -1;
         compute && (i = pcs_next_metric(c->own.plus & ~compute & ~logs->disjoint, i)) >= 0;) {
        const struct pcs_sum without = pcs_sum_minus(c->own, pcs_bit(i));
        if (!pcs_sum_fits(logs, pcs_bit(i), pcs_sum_of(compute)) ||
            pcs_sum_follows(logs, pcs_sum_of(compute), pcs_bit(i)) != PCS_INCLUDES)
            continue;
        if (!completes(c, without, c->communication))
            return refuse_either(c, "the compute time rises with another part and may include it",
                                 without, c->own);
        c->own = without;
    }
    for (int role = PCS_LOG_COMPUTE; role <= PCS_LOG_OPTIMIZER; role++) {
        const uint64_t same =
            pcs_metrics_with_role(logs, (enum pcs_log_role)role) & c->own.plus & ~logs->disjoint;
        if (same != pcs_first_metric(same))
            return refuse_either(c, "several columns time the same phase and may overlap", c->own,
                                 pcs_sum_minus(c->own, same & ~pcs_first_metric(same)));
    }
    return 0;
}

/* A column that is called the compute time is taken at its word. Single phases are not. */
static int leave_out_unknown(const struct choice *c, int metric, uint64_t unknown)
{
    struct pcs_logs *logs = c->logs;
    const bool has_compute = c->own.plus & pcs_metrics_with_role(logs, PCS_LOG_COMPUTE);

    if (!has_compute && c->whole && !c->communication &&
        pcs_blocking_examine(logs, c->own, pcs_bit(metric)).shows_untimed_work)
        return refuse_either(c, name_unknown(c, pcs_bit(metric), "work or waiting"),
                             pcs_sum_plus(c->own, unknown),
                             pcs_sum_minus(pcs_sum_of(c->whole), pcs_bit(metric)));
    if (!has_compute)
        return refuse_either(c,
                             name_unknown(c, pcs_bit(metric), "part of the others or come on top"),
                             c->own, pcs_sum_plus(c->own, unknown));
    const struct pcs_sum with = pcs_sum_plus(c->own, pcs_bit(metric));
    if (pcs_logs_disprove(logs, with))
        pcs_import_warn(logs->import,
                        "%s is not counted. If it holds further work, time that work by itself.",
                        logs->metrics[metric].title);
    else
        pcs_import_warn(
            logs->import,
            "%s is not counted. If it is further work, import the log with --column '%s'.",
            logs->metrics[metric].title, pcs_sum_format(logs, with));
    return 0;
}

static struct pcs_sum_figures describe_rest(const struct choice *c)
{
    return pcs_sum_describe(
        c->logs, pcs_sum_minus(pcs_sum_of(c->whole), pcs_sum_plus(c->own, c->communication).plus));
}

/* @return the share of the whole step that no rank has in another column */
static double find_uncovered_share(const struct choice *c)
{
    return describe_rest(c).lowest / pcs_sum_describe(c->logs, pcs_sum_of(c->whole)).mean;
}

/* Beside blocking times, the rest of the step is own time. Beside a timer of the transfer alone it
 * also holds the waiting, and then differs between the ranks as much as their work does. */
static bool has_untimed_rest(const struct choice *c)
{
    if (!c->whole || !c->communication || !(find_uncovered_share(c) > UNCOVERED))
        return false;
    const double limit_s = 0.5 * pcs_sum_describe(c->logs, c->own).spread;
    return describe_rest(c).spread < limit_s ||
           pcs_sum_describe(c->logs, pcs_sum_of(c->communication)).spread >= limit_s;
}

static int place_unknown(struct choice *c)
{
    const uint64_t unknown = pcs_metrics_with_role(c->logs, PCS_LOG_UNKNOWN) & ~c->own.plus;

    for (int i = -1; (i = pcs_next_metric(unknown, i)) >= 0;) {
        const struct pcs_sum step = pcs_sum_plus(c->own, c->communication);
        if (c->communication && completes(c, step, pcs_bit(i)))
            c->own = pcs_sum_plus(c->own, pcs_bit(i));
        else if (!is_negligible(c, pcs_bit(i)) && !has_untimed_rest(c) &&
                 !(c->communication && pcs_sum_is_level(c->logs, step, pcs_sum_of(pcs_bit(i)))) &&
                 leave_out_unknown(c, i, unknown) < 0)
            return -1;
    }
    return 0;
}

/* The rest of the whole step, beyond the parts, is waiting, overhead or work without a timer. */
static int examine_rest(struct choice *c)
{
    struct pcs_logs *logs = c->logs;
    const struct pcs_sum whole = pcs_sum_of(c->whole), net = pcs_sum_minus(whole, c->communication);
    const struct pcs_sum_figures rest = describe_rest(c);
    const struct pcs_sum_figures own = pcs_sum_describe(logs, c->own);
    const uint64_t after_loading = c->own.plus & ~pcs_metrics_with_role(logs, PCS_LOG_DATA);

    if (pcs_sum_describe(logs, pcs_sum_minus(whole, after_loading)).mean <
        -PCS_NEGLIGIBLE * own.mean)
        return refuse_either(c, "the parts add up to more than the whole step", c->own, net);
    if (pcs_blocking_examine(logs, c->own, c->communication).shows_untimed_work) {
        c->own = net;
        return 0;
    }
    if (has_untimed_rest(c)) {
        const uint64_t data = c->own.plus & ~after_loading;
        fprintf(logs->import->found,
                "%.0f %% of %s is in no other column, and counts as own time\n",
                100 * find_uncovered_share(c), pcs_sum_format(logs, whole));
        c->own = completes(c, whole, data) ? pcs_sum_plus(net, data) : net;
        return 0;
    }
    if (rest.mean > 0 && rest.highest - rest.mean > PCS_NEGLIGIBLE * own.mean &&
        !pcs_sum_is_level(logs, net, c->own) &&
        pcs_sum_describe(logs, net).spread > 0.5 * own.spread) {
        if (!c->communication || !pcs_sum_is_level(logs, whole, net))
            return refuse_either(c,
                                 "the parts leave a rest of the step that differs between ranks "
                                 "and may be work or waiting",
                                 c->own, net);
        c->own = net;
        return 0;
    }
    const double share = find_uncovered_share(c);
    if (c->communication && share > UNCOVERED_WITH_TRANSFER && logs->import->options->is_for_advice)
        return refuse_either(c, "much of the step is in no column, and may be work or waiting",
                             c->own, (struct pcs_sum){0});
    if (share > (c->communication ? UNCOVERED : UNCOVERED_WITH_TRANSFER))
        pcs_import_warn(logs->import,
                        "%.0f %% of %s is in no other column on any rank. If this is computation, "
                        "the imported times are too short.",
                        100 * share, pcs_sum_format(logs, whole));
    return 0;
}

/* If some metrics add up to the whole step, the others lie inside them. Only data loading may also
 * precede the timed step. */
static int use_addends(struct choice *c)
{
    struct pcs_logs *logs = c->logs;
    const uint64_t candidates = logs->active & ~pcs_metrics_with_role(logs, PCS_LOG_WHOLE);
    const uint64_t addends = pcs_sum_find_addends(logs, pcs_next_metric(c->whole, -1), candidates);
    const uint64_t unknown = addends & pcs_metrics_with_role(logs, PCS_LOG_UNKNOWN);

    if (!(addends & c->own.plus))
        return 0;
    if (unknown && !(addends & c->communication) && completes(c, c->own, unknown))
        return refuse_either(c, name_unknown(c, unknown, "work or waiting"), c->own,
                             pcs_sum_plus(c->own, unknown));
    for (int i = -1; (i = pcs_next_metric(c->own.plus & ~addends, i)) >= 0;) {
        const struct pcs_sum work = pcs_sum_of(addends & ~c->communication);
        if (pcs_sum_fits(logs, pcs_bit(i), work) && !is_negligible(c, pcs_bit(i)) &&
            (logs->metrics[i].name.role != PCS_LOG_DATA ||
             pcs_sum_follows(logs, work, pcs_bit(i)) == PCS_INCLUDES))
            c->own = pcs_sum_minus(c->own, pcs_bit(i));
    }
    c->own = pcs_sum_plus(c->own, unknown);
    logs->disjoint |= addends;
    c->is_confirmed = true;
    return 0;
}

static int choose_parts(struct choice *c)
{
    c->own = pcs_sum_of(pcs_metrics_of_work(c->logs));
    if ((c->whole && use_addends(c) < 0) || subtract_inner_communication(c) < 0)
        return -1;
    if (c->is_confirmed)
        return 0;
    for (int i = -1; c->communication && (i = pcs_next_metric(c->own.plus, i)) >= 0;) {
        if (completes(c, pcs_sum_minus(pcs_sum_plus(c->own, c->communication), pcs_bit(i)),
                      pcs_bit(i)))
            c->logs->disjoint |= pcs_bit(i);
    }
    if (check_hidden_overlap(c) < 0 || place_unknown(c) < 0)
        return -1;
    if (c->whole)
        return examine_rest(c);
    const struct pcs_blocking_evidence evidence =
        pcs_blocking_examine(c->logs, c->own, c->communication);
    const struct pcs_sum_figures step =
        pcs_sum_describe(c->logs, pcs_sum_plus(c->own, c->communication));
    if (c->communication && step.mean - step.lowest > UNCOVERED * step.mean &&
        step.spread > 1.5 * pcs_sum_describe(c->logs, c->own).spread &&
        !evidence.shows_untimed_work && !evidence.skips_meetings)
        pcs_import_warn(c->logs->import,
                        "The timed phases do not explain why some ranks wait longer than others. A "
                        "phase without a timer, such as data loading, may hide a straggler.");
    return 0;
}

/* ---- from the whole step ---- */

/* @return whether the step becomes more level when the communication is added to it */
static bool excludes_communication(const struct choice *c, uint64_t data)
{
    double without = INFINITY, with = INFINITY;

    for (int adds_data = 0; adds_data < 2; adds_data++) {
        const struct pcs_sum step = pcs_sum_of(c->whole | (adds_data ? data : 0));
        without = fmin(without, pcs_sum_describe(c->logs, step).spread);
        with = fmin(with, pcs_sum_describe(c->logs, pcs_sum_plus(step, c->communication)).spread);
    }
    const struct pcs_blocking_evidence evidence =
        pcs_blocking_examine(c->logs, pcs_sum_of(c->whole), c->communication);
    return with < 0.5 * without ||
           (evidence.shows_untimed_work && evidence.inclusion == PCS_EXCLUDES);
}

/* Many loops start the step's timer after the batch has arrived, and some stop it before the
 * allreduce. */
static int choose_whole(struct choice *c)
{
    const struct pcs_logs *logs = c->logs;
    const struct pcs_sum whole = pcs_sum_of(c->whole);
    const uint64_t data = pcs_metrics_with_role(logs, PCS_LOG_DATA);

    c->own = whole;
    if (c->communication && !excludes_communication(c, data)) {
        if (!pcs_sum_fits(logs, c->communication, whole))
            return refuse_either(c, "more communication than the step is long", whole,
                                 pcs_sum_minus(whole, pcs_first_metric(c->communication)));
        c->own = pcs_sum_minus(whole, c->communication);
    }
    const struct pcs_sum step = pcs_sum_plus(c->own, c->communication);
    if (!data || pcs_sum_is_level(logs, step, pcs_sum_of(data))) {
        /* Without communication, a level step can also be even computation after uneven loading. */
        if (data && !pcs_sum_fits(logs, data, whole))
            c->own = pcs_sum_plus(c->own, data);
        else if (data && !c->communication &&
                 pcs_sum_describe(logs, whole).spread >
                     PCS_WHOLE_STEP_SPREAD * pcs_sum_describe(logs, whole).mean &&
                 !pcs_sum_holds_waiting(logs, whole))
            return refuse_either(c, "the step may include data loading and waiting, or neither",
                                 c->own, pcs_sum_plus(c->own, data));
        return 0;
    }
    if (completes(c, step, data) || !pcs_sum_fits(logs, data, c->own))
        c->own = pcs_sum_plus(c->own, data);
    else if (!is_negligible(c, data) && pcs_sum_follows(logs, c->own, data) == PCS_EXCLUDES &&
             (c->communication || !pcs_sum_holds_waiting(logs, whole)))
        return refuse_either(c, "the step does not rise with the data loading and may exclude it",
                             c->own, pcs_sum_plus(c->own, data));
    return 0;
}

static uint64_t find_longest(const struct pcs_logs *logs, uint64_t set)
{
    uint64_t longest = pcs_first_metric(set);

    for (int i = -1; (i = pcs_next_metric(set & ~pcs_first_metric(set), i)) >= 0;) {
        if (pcs_sum_describe(logs, (struct pcs_sum){pcs_bit(i), longest}).mean > 0)
            longest = pcs_bit(i);
    }
    return longest;
}

/* The author of a scenario may model a single pass on purpose. */
static int choose_one_pass(const struct choice *c)
{
    struct pcs_logs *logs = c->logs;
    const uint64_t passes = pcs_metrics_with_role(logs, PCS_LOG_FORWARD) |
                            pcs_metrics_with_role(logs, PCS_LOG_BACKWARD);
    const int labels = logs->logs[0].keys[PCS_LOG_METRIC];

    if (logs->import->options->is_measured || !passes)
        return pcs_import_refuse_all(
            logs->import,
            "only a part of the step is timed (%s%s); expected the whole step, the compute time, "
            "or the forward and backward passes. --column takes any column",
            labels >= 0 ? "according to the labels in " : "",
            labels >= 0 ? logs->logs[0].sheet->columns[labels].name
                        : pcs_sum_format(logs, pcs_sum_of(logs->active)));
    pcs_import_warn(logs->import,
                    "%s times only a part of a step, and is taken as all of its work.",
                    pcs_sum_format(logs, c->own));
    return 0;
}

static int choose(struct choice *c)
{
    struct pcs_logs *logs = c->logs;
    const uint64_t wholes = pcs_metrics_with_role(logs, PCS_LOG_WHOLE),
                   unknown = pcs_metrics_with_role(logs, PCS_LOG_UNKNOWN);

    c->communication = pcs_metrics_with_role(logs, PCS_LOG_COMMUNICATION);
    c->whole = find_longest(logs, wholes);
    if (pcs_logs_cover_step(logs, pcs_metrics_of_work(logs)))
        return choose_parts(c);
    if (wholes != c->whole)
        return refuse_either(c, "several columns time the step, with different values",
                             pcs_sum_of(pcs_first_metric(wholes & ~c->whole)),
                             pcs_sum_of(c->whole));
    if (wholes && !pcs_sum_fits(logs, find_longest(logs, unknown), pcs_sum_of(wholes)))
        return refuse_either(c, "a time of unknown meaning is longer than the step",
                             pcs_sum_of(wholes), pcs_sum_of(find_longest(logs, unknown)));
    if (wholes)
        return choose_whole(c);
    c->own = pcs_sum_of(logs->active & ~c->communication);
    if (!unknown)
        return choose_one_pass(c);
    if (completes(c, c->own, c->communication))
        return 0;
    if (logs->active != pcs_first_metric(unknown))
        return refuse_either(
            c, "the names do not say how the times relate", pcs_sum_of(find_longest(logs, unknown)),
            c->own.plus == pcs_first_metric(unknown) ? pcs_sum_minus(c->own, c->communication)
                                                     : c->own);
    const char *title = pcs_sum_format(logs, c->own);
    if (!pcs_log_has_word(title, " step iter iteration batch "))
        pcs_import_warn(logs->import,
                        "%s is the only time in the log, and is taken as all the work of a step.",
                        title);
    return 0;
}

int pcs_logs_find_own_time(struct pcs_logs *logs)
{
    struct choice c = {.logs = logs};

    pcs_metrics_remove_overlaps(logs);
    pcs_logs_recognise_blocking(logs);
    const int rc = choose(&c);
    logs->own = c.own;
    return rc < 0 ? rc : pcs_logs_check_level(logs);
}
