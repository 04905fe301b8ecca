/*
 * Words the refusal of a log whose own times are in doubt, with the options that would settle it.
 */
#include <math.h>
#include <stdcountof.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "workloads/import/logs/kinds.h"

/* A refusal offers at most so many sums. */
#define READINGS_MAX 4
/* Only so many timers, the most uneven ones, are tested for lying inside others. */
constexpr uint64_t TRIALS_MAX = 8;
#define JOB_OFFER "--column '%s' if the label only describes the job"

struct reading {
    struct pcs_sum own;
    bool may_lack_phase; /* otherwise it is left out if the collective's times contradict it */
};

/* ---- the reading that the values suggest ----------------------------------------------------- */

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

/* Find the likeliest own time of a log whose names say too little, and give the metrics the roles
 * that lead to it. Work and waiting mirror each other, so it is only offered to the user. */
static struct pcs_sum guess_own_time(struct pcs_logs *logs)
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

/* ---- offers ---------------------------------------------------------------------------------- */

/* An offer passes the same checks as a reading. The time that `untimed` adds is not known yet. */
static bool is_possible(const struct pcs_logs *logs, const struct pcs_kinds *k, struct pcs_sum own,
                        bool adds_untimed)
{
    const size_t cells = pcs_import_cells(logs->import);

    if (!own.plus || pcs_logs_find_fault(logs, k, own) ||
        (k->blocked && pcs_sum_follows(logs, own, pcs_sum_of(k->blocked))))
        return false;
    [[gnu::cleanup(pcs_free)]] double *seconds = PCS_NEW(double, cells);
    for (size_t cell = 0; cell < cells; cell++) {
        seconds[cell] = pcs_sum_at(logs, own, cell);
        if (seconds[cell] < -1e-12)
            return false;
    }
    return own.minus || adds_untimed || !pcs_import_finds_waiting(logs->import, seconds);
}

static void add_once(struct pcs_words *offers, const char *text)
{
    for (int i = 0; i < offers->items_n; i++) {
        if (strcmp(offers->items[i], text) == 0)
            return;
    }
    pcs_words_add(offers, "%s", text);
}

static void offer(const struct pcs_logs *logs, const struct pcs_kinds *k, struct reading reading,
                  struct pcs_words *offers)
{
    const struct pcs_sum own = reading.own;
    const uint64_t blocked = own.minus & logs->may_be_hidden ? own.minus
                             : k->blocked                    ? k->blocked
                                                             : k->waits & ~own.plus;
    /* Under --column, only the names tell which timers are those of the collective. */
    const bool is_short = pcs_logs_contradict(logs, own, blocked) &&
                          !(blocked & ~pcs_metrics_with_role(logs, PCS_LOG_COMMUNICATION));
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string text = {};

    if (is_short && !reading.may_lack_phase)
        return;
    if (is_short && (!k->wholes || own.plus & k->wholes) && is_possible(logs, k, own, true)) {
        pcs_string_set(&text, "--column '%s + " PCS_LOG_UNTIMED "'", pcs_sum_format(logs, own));
        add_once(offers, text.bytes);
    }
    if ((!is_short || !(own.minus || own.plus & k->wholes)) && is_possible(logs, k, own, false)) {
        pcs_string_set(&text, "--column '%s'%s", pcs_sum_format(logs, own),
                       is_short && k->blocked ? " if the collective's timer runs beside the work"
                                              : "");
        add_once(offers, text.bytes);
    }
}

static struct pcs_log_names list_names(const struct pcs_logs *logs, uint64_t set)
{
    struct pcs_log_names names = {};

    for (int i = -1; (i = pcs_next_metric(set, i)) >= 0;)
        pcs_log_names_add(&names, logs->metrics[i].title);
    return names;
}

int pcs_logs_suspect(const struct pcs_logs *logs, uint64_t subject, const char *fact)
{
    if (logs->options.times_are_own)
        return 0;
    const struct pcs_kinds k = pcs_logs_find_kinds(logs);
    const struct pcs_sum own = is_possible(logs, &k, logs->own, false) ? logs->own : pcs_sum_of(0);
    return pcs_import_refuse_all(logs->import,
                                 "%s %s, and then cannot tell which rank is slow; record the job "
                                 "with pcoll_torch.record()%s%s%s",
                                 list_names(logs, subject).text, fact,
                                 own.plus ? ". If it does not, give --column '" : "",
                                 pcs_sum_format(logs, own), own.plus ? "'" : "");
}

/* If the step less the collective is even, that timer has only the transfer, and not the wait. */
static uint64_t find_waits(const struct pcs_logs *logs, const struct pcs_kinds *k)
{
    const struct pcs_sum rest = {pcs_first_metric(k->wholes), k->blocked};

    if (!k->blocked)
        return k->unknown;
    return k->blocked | (k->wholes && pcs_sum_is_even(logs, rest) ? k->waits : 0);
}

static struct pcs_words offer_by_names(const struct pcs_logs *logs, struct pcs_kinds k)
{
    const uint64_t all = k.all, whole = pcs_first_metric(k.wholes), step = all ? 0 : whole,
                   waits = find_waits(logs, &k), hidden = logs->may_be_hidden,
                   inside = pcs_logs_pass_holds_collective(logs, &k) ? k.blocked : 0,
                   first = pcs_sum_find_most_uneven(logs, k.unknown), others = k.unknown & ~first,
                   rest = all || whole ? 0 : logs->active & ~k.blocked & ~k.waits & ~logs->sparse;
    const bool is_work = all && pcs_sum_looks_like_work(logs, k.unknown, pcs_sum_of(all)) &&
                         !pcs_sum_follows(logs, pcs_sum_of(all), pcs_sum_of(k.unknown));
    const bool has_waiting = waits && pcs_sum_may_include(logs, whole, waits);
    /* The likelier readings come first. */
    const struct reading readings[] = {
        {{(all | (is_work ? k.unknown : 0)) & ~pcs_logs_find_nested(logs, &k), inside}, true},
        {{has_waiting ? whole : 0, waits}, true},
        {{hidden ? whole : 0,
          hidden | (pcs_sum_follows(logs, pcs_sum_of(hidden), pcs_sum_of(waits)) ? 0 : waits)},
         false},
        {{all, inside}, true},
        {{all, k.blocked}, !whole},
        {{k.phases, inside}, false},
        {{all ? all | k.unknown : 0, inside}, false},
        {{all ? all | first : 0, inside}, false},
        {{all ? all | others : 0, inside}, false},
        {{k.compute, inside}, false},
        {{step && k.data && !pcs_sum_is_even(logs, pcs_sum_of(step)) ? step | k.data : 0,
          k.blocked},
         false},
        {{has_waiting && !k.waits && pcs_sum_is_even(logs, pcs_sum_of(whole)) ? 0 : whole, 0},
         !all},
        {{step ? pcs_first_metric(k.wholes & ~step) : 0, k.blocked}, false},
        {{k.wholes == step ? 0 : step, k.wholes & ~step}, false},
        {{rest, 0}, false},
        {{k.blocked ? rest & ~others : 0, 0}, false},
        {{k.blocked ? rest & k.unknown : 0, 0}, false}};
    struct pcs_words offers = {};

    for (size_t i = 0, n = 0; i < countof(readings) && n < READINGS_MAX; i++) {
        const int known = offers.items_n;
        offer(logs, &k, readings[i], &offers);
        n += offers.items_n > known;
    }
    return offers;
}

/* What the values suggest comes first, but the search for it changes the roles of the metrics. */
int pcs_logs_refuse_readings(struct pcs_logs *logs, uint64_t subject, const char *fact)
{
    const struct pcs_kinds k = pcs_logs_find_kinds(logs);
    const char *column = k.phases ? NULL : pcs_logs_find_job_column(logs);
    const bool is_job_likely = column && k.waits && !k.wholes;
    [[gnu::cleanup(pcs_words_fini)]] struct pcs_words named = offer_by_names(logs, k), offers = {};
    struct pcs_string text = {};

    if (is_job_likely)
        pcs_words_add(&offers, JOB_OFFER, column);
    if (k.unknown || !(k.phases || k.wholes)) {
        const struct reading guess = {guess_own_time(logs), true};
        const struct pcs_kinds guessed = pcs_logs_find_kinds(logs);
        offer(logs, &guessed, guess, &offers);
    }
    for (int i = 0; i < named.items_n; i++)
        add_once(&offers, named.items[i]);
    if (column && !is_job_likely)
        pcs_words_add(&offers, JOB_OFFER, column);
    for (int i = 0; i < offers.items_n; i++)
        pcs_string_add(&text, "%s%s", i > 0 ? " or " : "as in ", offers.items[i]);
    return pcs_import_refuse_all(
        logs->import, "%s %s; name a rank's own time, which excludes the wait for other ranks, %s",
        list_names(logs, subject).text, fact,
        text.length > 0 ? pcs_import_keep(logs->import, &text) : "with --column");
}
