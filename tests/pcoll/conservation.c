/*
 * Nothing is counted twice or forgotten: the values that come back are the values that went in,
 * for every kind and late policy, under lognormal delays, and with a closing round. What the
 * collective counts is what the ranks put in.
 */
#include <stdlib.h>
#include <string.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include "sim/pcoll/draws.h"
#include "sim/pcoll/net/engine.h"
#include "tests/helpers/ranks.h"
#include "workloads/distribution.h"

struct setting {
    bool waits_for_all;
    int drawn_n, arrivals_n;
    enum pcoll_grace grace;
    enum pcoll_late late;
    enum pcoll_result result;
    uint32_t steps;
    uint32_t sync_period, max_staleness;
    bool in_two_calls; /* post and wait, so that the helper does everything */
};

/* What the observer saw on one rank. */
struct account {
    int64_t taken, lost; /* sums of values */
    uint32_t taken_n, lost_n;
    uint32_t rounds, oldest; /* completed; largest staleness taken */
};

static int64_t value_of(int rank, uint32_t step)
{
    return (int64_t)(rank + 1) * 1000000 + step;
}

/* Ranks whose part of a round is its own gradient, and those whose part is older. */
struct parts {
    int64_t fresh, stale;
};

struct observed {
    struct account account;
    int rank;
    struct parts *own, *counted; /* of each round: this rank's part; as the collective says */
};

static void taken(void *context, uint32_t round, uint32_t first, uint32_t end)
{
    struct observed *o = context;
    for (uint32_t t = first; t < end; t++) {
        o->account.taken += value_of(o->rank, t);
        o->account.taken_n++;
        if (round - t > o->account.oldest)
            o->account.oldest = round - t;
    }
    const bool holds = end > first, is_fresh = end == round + 1;
    o->own[round] = (struct parts){holds && is_fresh, holds && !is_fresh};
}

static void lost(void *context, uint32_t step)
{
    struct observed *o = context;
    o->account.lost += value_of(o->rank, step);
    o->account.lost_n++;
}

static void completed(void *context, uint32_t round, uint32_t fresh, uint32_t stale)
{
    struct observed *o = context;
    cr_assert(eq(u32, round, o->account.rounds));
    o->counted[round] = (struct parts){fresh, stale};
    o->account.rounds++;
}

static void check(enum pcoll_status status)
{
    cr_assert(eq(int, status, PCOLL_OK), "%s", pcoll_status_text(status));
}

/* After the run: all ranks' parts of each round together are what the collective counted. */
static void check_counts(struct pcoll_host *host, const struct observed *observed, uint32_t rounds)
{
    struct parts *all = calloc(rounds, sizeof *all);
    ranks_sum_integers(host, &observed->own->fresh, &all->fresh, 2 * (size_t)rounds);
    for (uint32_t r = 0; r < rounds; r++) {
        cr_assert(eq(i64, observed->counted[r].fresh, all[r].fresh), "round %u", r);
        cr_assert(eq(i64, observed->counted[r].stale, all[r].stale), "round %u", r);
    }
    free(all);
}

#define ELEMENTS 3

static void run(void *argument, struct pcoll_host *host)
{
    const struct setting *s = argument;
    const struct pcoll_costs costs = {.reduce_s_per_byte = 1e-9, .notice_s = 1e-7};
    const struct pcs_delay_spec law = {.distribution = &pcs_lognormal, .parameters = {1e-3, 1.0}};
    struct observed observed = {0};
    const int rank = pcoll_host_rank(host), ranks = pcoll_host_ranks(host);
    const int drawn_n = s->drawn_n < ranks ? s->drawn_n : ranks;
    const int arrivals_n = s->arrivals_n < drawn_n ? s->arrivals_n : drawn_n;
    observed.rank = rank;
    observed.own = calloc(s->steps + 1, sizeof *observed.own);
    observed.counted = calloc(s->steps + 1, sizeof *observed.counted);
    struct pcs_delay *delay = pcs_delay_create(&law, 7, PCS_PURPOSE_DELAY, rank, ranks);
    struct pcoll_draws *draws = pcoll_draws_create(7, ranks, drawn_n);
    struct pcoll_engine *engine;
    struct pcoll_allreduce *c;
    check(pcoll_engine_create(host, &costs, &engine));
    const struct pcoll_spec spec = {
        .core = {.waits_for_all = s->waits_for_all,
                 .drawn_n = drawn_n,
                 .arrivals_n = arrivals_n,
                 .grace = s->grace,
                 .late = s->late,
                 .sync_period = s->sync_period,
                 .max_staleness = s->max_staleness,
                 .steps = s->steps,
                 .flush = true},
        .grace_s = 5e-4,
        .schedule = PCOLL_RECURSIVE_DOUBLING,
        .count = ELEMENTS,
        .type = PCOLL_INT64,
        .posted = s->in_two_calls,
        .result = s->result,
        .draw = pcoll_draws_role,
        .draw_context = draws,
        .observer = {.context = &observed, .taken = taken, .lost = lost, .completed = completed}};
    check(pcoll_engine_add(engine, &spec, &c));
    check(pcoll_engine_start(engine));
    int64_t in[ELEMENTS], out[ELEMENTS], sum = 0, produced = 0;
    struct pcoll_outcome outcome;
    for (uint32_t t = 0; t < s->steps; t++) {
        pcoll_host_charge(host, pcs_delay_next(delay, 0, 0));
        for (int i = 0; i < ELEMENTS; i++)
            in[i] = value_of(rank, t) * (i + 1);
        produced += in[0];
        if (s->in_two_calls) {
            check(pcoll_allreduce_post(c, in));
            memset(in, 0x55, sizeof in); /* it was copied */
            check(pcoll_allreduce_wait(c, out, &outcome));
        } else {
            check(pcoll_allreduce_call(c, in, out, &outcome));
        }
        cr_assert(outcome.newest_round >= t);
        cr_assert(eq(i64, outcome.fresh, observed.counted[outcome.newest_round].fresh));
        cr_assert(eq(i64, outcome.stale, observed.counted[outcome.newest_round].stale));
        for (int i = 1; i < ELEMENTS; i++)
            cr_assert(eq(i64, out[i], out[0] * (i + 1)));
        sum += out[0];
    }
    check(pcoll_allreduce_flush(c, out, &outcome));
    sum += out[0];
    uint32_t first, end;
    pcoll_allreduce_pending(c, &first, &end);
    cr_assert(eq(u32, first, end), "something is left after the closing round");
    check(pcoll_engine_finish(engine));

    cr_assert(eq(u32, observed.account.rounds, s->steps + 1));
    cr_assert(eq(u32, observed.account.taken_n + observed.account.lost_n, s->steps));
    cr_assert(eq(i64, observed.account.taken + observed.account.lost, produced));
    if (s->late == PCOLL_LATE_ACCUMULATE)
        cr_assert(eq(u32, observed.account.lost_n, 0));
    if (s->late == PCOLL_LATE_DROP)
        cr_assert(eq(u32, observed.account.oldest, 0));
    if (s->max_staleness != PCOLL_UNBOUNDED)
        cr_assert(observed.account.oldest <= s->max_staleness);

    const int64_t own[] = {observed.account.taken, observed.account.lost_n};
    int64_t all[2];
    ranks_sum_integers(host, own, all, 2);
    if (s->result == PCOLL_RESULT_CUMULATIVE)
        cr_assert(eq(i64, sum, all[0]), "rank %d: returned sums are not what was taken", rank);
    if (s->late != PCOLL_LATE_ACCUMULATE && arrivals_n < drawn_n)
        cr_assert(all[1] > 0, "nobody was late: the test shows nothing");
    check_counts(host, &observed, s->steps + 1);
    free(observed.own);
    free(observed.counted);
    pcoll_draws_destroy(draws);
    pcs_delay_destroy(delay);
}

static const struct setting SOLO = {.drawn_n = 24,
                                    .arrivals_n = 1,
                                    .result = PCOLL_RESULT_CUMULATIVE,
                                    .steps = 200,
                                    .max_staleness = PCOLL_UNBOUNDED};

#define CONSERVES(name, ...)                                                                       \
    Test(conservation, name)                                                                       \
    {                                                                                              \
        struct setting s = SOLO;                                                                   \
        __VA_ARGS__;                                                                               \
        ranks_run_each(2, 24, run, &s);                                                            \
    }                                                                                              \
    Test(conservation, name##_in_two_calls)                                                        \
    {                                                                                              \
        struct setting s = SOLO;                                                                   \
        __VA_ARGS__;                                                                               \
        s.in_two_calls = true;                                                                     \
        s.steps /= 2;                                                                              \
        ranks_run_each(2, 24, run, &s);                                                            \
    }

CONSERVES(solo_accumulates, (void)s)
CONSERVES(solo_replaces, s.late = PCOLL_LATE_REPLACE)
CONSERVES(solo_drops, s.late = PCOLL_LATE_DROP)
CONSERVES(solo_latest, s.result = PCOLL_RESULT_LATEST)
CONSERVES(solo_with_sync_period, s.sync_period = 7)
CONSERVES(solo_with_staleness_bound, s.max_staleness = 2)
CONSERVES(majority_accumulates, s.drawn_n = 1)
CONSERVES(majority_drops, s.drawn_n = 1; s.late = PCOLL_LATE_DROP)
CONSERVES(quorum_first, s.drawn_n = 5)
CONSERVES(quorum_last, s.drawn_n = s.arrivals_n = 5)
CONSERVES(quorum_last_of_all, s.arrivals_n = 24; s.steps = 100)
CONSERVES(most_of_all, s.arrivals_n = 20)
CONSERVES(grace_from_enough, s.arrivals_n = 8; s.grace = PCOLL_GRACE_FROM_ENOUGH)
CONSERVES(grace_from_first, s.drawn_n = 12; s.grace = PCOLL_GRACE_FROM_FIRST)
CONSERVES(sync, s.waits_for_all = true; s.steps = 100)
