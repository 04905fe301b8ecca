/*
 * Applications that pause, and that make different numbers of calls: nobody waits for ever, and
 * after each pause every rank has got back the same: all that all ranks have put in so far.
 */
#include <stdlib.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include "sim/pcoll/draws.h"
#include "sim/pcoll/net/engine.h"
#include "tests/helpers/ranks.h"
#include "workloads/distribution.h"

#define PARTS 2

struct setting {
    int drawn_n, arrivals_n;
    enum pcoll_grace grace;
    uint32_t sync_period, max_staleness;
    int parts;
    bool in_two_calls;
    bool leaves_early; /* rank 1 has done when the others pause for the first time */
};

static void check(enum pcoll_status status)
{
    cr_assert(eq(int, status, PCOLL_OK), "%s", pcoll_status_text(status));
}

struct rank {
    int number;
    struct pcoll_host *host;
    struct pcoll_engine *engine;
    struct pcoll_draws *draws;
    struct pcoll_allreduce *parts[PARTS];
    int parts_n;
    int64_t put_in, got_back[PARTS];
};

static void create(struct rank *r, const struct setting *s)
{
    const struct pcoll_costs costs = {.reduce_s_per_byte = 1e-9, .notice_s = 1e-7};
    const int ranks = pcoll_host_ranks(r->host);
    const int drawn_n = s->drawn_n < ranks ? s->drawn_n : ranks;
    r->draws = pcoll_draws_create(3, ranks, drawn_n);
    struct pcoll_spec spec = {
        .core = {.drawn_n = drawn_n,
                 .arrivals_n = s->arrivals_n < drawn_n ? s->arrivals_n : drawn_n,
                 .grace = s->grace,
                 .sync_period = s->sync_period,
                 .max_staleness = s->max_staleness,
                 .steps = UINT32_MAX - 1,
                 .pauses = true},
        .grace_s = 5e-4,
        .count = 1,
        .type = PCOLL_INT64,
        .posted = true,
        .result = PCOLL_RESULT_CUMULATIVE,
        .draw = pcoll_draws_role,
        .draw_context = r->draws};
    check(pcoll_engine_create(r->host, &costs, &r->engine));
    r->parts_n = s->parts;
    for (int i = 0; i < r->parts_n; i++) {
        check(pcoll_engine_add(r->engine, &spec, &r->parts[i]));
        spec.leader = r->parts[0];
    }
    check(pcoll_engine_start(r->engine));
}

static void collect(struct rank *r, int part)
{
    struct pcoll_outcome outcome;
    int64_t sum;
    check(pcoll_allreduce_wait(r->parts[part], &sum, &outcome));
    r->got_back[part] += sum;
}

static void call(struct rank *r, int64_t value, bool in_two_calls)
{
    struct pcoll_outcome outcome;
    int64_t sum;
    r->put_in += value;
    if (r->parts_n == 1 && !in_two_calls) {
        check(pcoll_allreduce_call(r->parts[0], &value, &sum, &outcome));
        r->got_back[0] += sum;
        return;
    }
    for (int i = 0; i < r->parts_n; i++)
        check(pcoll_allreduce_post(r->parts[i], &value));
    for (int i = 0; i < r->parts_n; i++)
        collect(r, i);
}

/* Whoever goes on sees that all ranks have the same. */
static void check_sums(const struct rank *r)
{
    int64_t all;
    ranks_sum_integers(r->host, &r->put_in, &all, 1);
    for (int i = 0; i < r->parts_n; i++)
        cr_assert(eq(i64, r->got_back[i], all), "rank %d, part %d", r->number, i);
}

#define EPOCHS 4

static void run(const struct setting *s, struct pcoll_host *host)
{
    const struct pcs_delay_spec law = {.distribution = &pcs_lognormal, .parameters = {1e-3, 1.0}};
    struct rank r = {.number = pcoll_host_rank(host), .host = host};
    create(&r, s);
    struct pcs_delay *delay =
        pcs_delay_create(&law, 7, PCS_PURPOSE_DELAY, r.number, pcoll_host_ranks(host));
    const int epochs = s->leaves_early && r.number == 1 ? 1 : EPOCHS;
    for (int epoch = 0; epoch < epochs; epoch++) {
        const int calls = (r.number * 5 + epoch * 3) % 11; /* none, too */
        for (int i = 0; i < calls; i++) {
            pcoll_host_charge(host, pcs_delay_next(delay, 0, 0));
            call(&r, (r.number + 1) * 1000000 + epoch * 100 + i, s->in_two_calls);
        }
        if (epoch < epochs - 1) {
            check(pcoll_engine_pause(r.engine));
            for (int i = 0; i < r.parts_n; i++)
                collect(&r, i);
            if (!s->leaves_early)
                check_sums(&r);
        }
    }
    check(pcoll_engine_end(r.engine));
    for (int i = 0; i < r.parts_n; i++)
        collect(&r, i);
    check_sums(&r);
    check(pcoll_engine_finish(r.engine));
    pcoll_draws_destroy(r.draws);
    pcs_delay_destroy(delay);
}

static const struct setting SOLO = {
    .drawn_n = 16, .arrivals_n = 1, .max_staleness = PCOLL_UNBOUNDED};

/* One after the other: under SMPI a test has one world. */
static void run_all(void *argument, struct pcoll_host *host)
{
    struct setting s = *(const struct setting *)argument;
    for (int way = 0; way < 8; way++) {
        s.parts = 1 + way % 2;
        s.in_two_calls = way / 2 % 2;
        s.leaves_early = way / 4;
        run(&s, host);
    }
}

#define PAUSES(name, ...)                                                                          \
    Test(pauses, name)                                                                             \
    {                                                                                              \
        struct setting s = SOLO;                                                                   \
        __VA_ARGS__;                                                                               \
        ranks_run_each(2, 9, run_all, &s);                                                         \
    }

PAUSES(solo, (void)0)
PAUSES(majority, s.drawn_n = 1)
PAUSES(quorum, s.drawn_n = 5, s.arrivals_n = 3)
PAUSES(all_drawn, s.arrivals_n = 16)
PAUSES(grace, s.drawn_n = 5, s.arrivals_n = 3, s.grace = PCOLL_GRACE_FROM_ENOUGH)
PAUSES(grace_from_first, s.arrivals_n = 3, s.grace = PCOLL_GRACE_FROM_FIRST)
PAUSES(sync, s.sync_period = 1)
PAUSES(sync_period, s.drawn_n = 1, s.sync_period = 3)
PAUSES(staleness_bound, s.max_staleness = 2)
