/*
 * Words the refusal of a log whose own times are in doubt, with the options that would settle it.
 */
#include <stdcountof.h>

#include "workloads/import/logs/kinds.h"

/* A refusal offers at most so many sums. */
#define READINGS_MAX 4

struct reading {
    struct pcs_sum own;
    bool may_lack_phase; /* otherwise it is left out if the collective's times contradict it */
};

/* @return whether the reading is possible, and so was offered */
static bool offer(const struct pcs_logs *logs, const struct pcs_kinds *k, struct reading reading,
                  struct pcs_string *text)
{
    const struct pcs_sum own = reading.own;
    const uint64_t blocked = k->blocked ? k->blocked : k->waits & ~own.plus;
    const bool is_short = pcs_logs_contradict(logs, own, blocked);
    const bool adds_untimed = is_short && (!k->wholes || own.plus & k->wholes);
    const bool is_plain = !is_short || !(own.minus || own.plus & k->wholes);

    if (!own.plus || !pcs_sum_fits(logs, own.minus, pcs_sum_of(own.plus)) ||
        (is_short && !reading.may_lack_phase))
        return false;
    if (adds_untimed)
        pcs_string_add(text, "%s--column '%s + " PCS_LOG_UNTIMED "'",
                       pcs_string_separator(text, " or "), pcs_sum_format(logs, own));
    if (is_plain)
        pcs_string_add(text, "%s--column '%s'%s", pcs_string_separator(text, " or "),
                       pcs_sum_format(logs, own),
                       is_short && k->blocked ? " if the collective's timer runs beside the work"
                                              : "");
    return true;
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
    return pcs_import_refuse_all(logs->import,
                                 "%s %s, and then cannot tell which rank is slow; record the job "
                                 "with pcoll_torch.record()%s%s%s",
                                 list_names(logs, subject).text, fact,
                                 logs->own.plus ? ". If it does not, give --column '" : "",
                                 pcs_sum_format(logs, logs->own), logs->own.plus ? "'" : "");
}

/* Of several unknown timers, this one is the likeliest to hold the straggler. */
static uint64_t find_most_uneven(const struct pcs_logs *logs, uint64_t set)
{
    uint64_t most = pcs_first_metric(set);

    for (int i = -1; (i = pcs_next_metric(set & ~most, i)) >= 0;) {
        if (pcs_sum_unevenness(logs, pcs_sum_of(pcs_bit(i))) >
            pcs_sum_unevenness(logs, pcs_sum_of(most)))
            most = pcs_bit(i);
    }
    return most;
}

/* If the step less the collective is even, that timer has only the transfer, and not the wait. */
static uint64_t find_waits(const struct pcs_logs *logs, const struct pcs_kinds *k)
{
    const struct pcs_sum rest = {pcs_first_metric(k->wholes), k->blocked};

    if (!k->blocked)
        return k->unknown;
    return k->blocked | (k->wholes && pcs_sum_is_even(logs, rest) ? k->waits : 0);
}

int pcs_logs_refuse_readings(const struct pcs_logs *logs, uint64_t subject, const char *fact)
{
    const struct pcs_kinds k = pcs_logs_find_kinds(logs);
    const uint64_t all = k.all, whole = pcs_first_metric(k.wholes), step = all ? 0 : whole,
                   waits = find_waits(logs, &k),
                   inside = pcs_logs_pass_holds_collective(logs, &k) ? k.blocked : 0,
                   first = find_most_uneven(logs, k.unknown), others = k.unknown & ~first,
                   rest = all || whole ? 0 : logs->active & ~k.blocked & ~k.waits & ~logs->sparse;
    const bool is_work = all && pcs_sum_looks_like_work(logs, k.unknown, pcs_sum_of(all)) &&
                         !pcs_sum_follows(logs, pcs_sum_of(all), pcs_sum_of(k.unknown));
    const bool has_waiting = waits && pcs_sum_may_include(logs, whole, waits);
    /* The likelier readings come first. */
    const struct reading readings[] = {
        {{(all | (is_work ? k.unknown : 0)) & ~pcs_logs_find_nested(logs, &k), inside}, true},
        {{has_waiting ? whole : 0, waits}, true},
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
    struct pcs_string text = {};

    for (size_t i = 0, n = 0; i < countof(readings) && n < READINGS_MAX; i++) {
        size_t same = 0;
        while (readings[same].own.plus != readings[i].own.plus ||
               readings[same].own.minus != readings[i].own.minus)
            same++;
        n += same == i && offer(logs, &k, readings[i], &text);
    }
    const char *column = k.phases ? NULL : pcs_logs_find_job_column(logs);
    if (column)
        pcs_string_add(&text, "%s--column '%s' if the label only describes the job",
                       pcs_string_separator(&text, " or "), column);
    const char *offers = pcs_import_keep(logs->import, &text);
    return pcs_import_refuse_all(
        logs->import,
        "%s %s; name a rank's own time, which excludes the wait for other ranks, %s%s",
        list_names(logs, subject).text, fact, *offers ? "as in " : "with --column", offers);
}
