/*
 * Words the refusal of a log whose own times are in doubt, with the options that would settle it.
 */
#include <stdcountof.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "workloads/import/logs/kinds.h"

/* A refusal offers at most so many sums. */
#define READINGS_MAX 4
#define JOB_OFFER "--column '%s' if the label only describes the job"

struct reading {
    struct pcs_sum own;
    bool may_lack_phase; /* otherwise it is left out if the collective's times contradict it */
};

/* An offer passes the same checks as a reading. The time that `untimed` adds is not known yet. */
static bool is_possible(const struct pcs_logs *logs, const struct pcs_kinds *k, struct pcs_sum own,
                        bool adds_untimed)
{
    const size_t cells = (size_t)logs->import->ranks.n * (size_t)logs->import->steps.n;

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
        const struct reading guess = {pcs_logs_guess_own_time(logs), true};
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
