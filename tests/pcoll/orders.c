/*
 * The protocol under every order of events (small systems) and under random orders (up to 64
 * ranks). After each event the world checks sums, counts and bounds; at each end, that every round
 * ran once on every rank and that no gradient was counted twice or forgotten.
 */
#include <stdio.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include "tests/helpers/role_of.h"
#include "tests/pcoll/explore.h"

/* A draw that is different in each round and, over the rounds, hits each rank: start and stride
   depend on the round. Distinct, as ranks and stride have no common factor. */
struct draw {
    int ranks, n;
};

static int common_factor(int a, int b)
{
    return b == 0 ? a : common_factor(b, a % b);
}

static struct pcoll_role draw_some(void *context, uint32_t round, int rank)
{
    const struct draw *draw = context;
    int stride = 1 + (int)(round % (uint32_t)draw->ranks), drawn[64];
    while (common_factor(stride, draw->ranks) != 1)
        stride++;
    for (int i = 0; i < draw->n; i++)
        drawn[i] = (int)((round * 7 + 3 + (uint32_t)(i * stride)) % (uint32_t)draw->ranks);
    return role_of(rank, drawn, draw->n);
}

/* Rounds start when k of m ranks have arrived. */
static struct pcoll_world_settings settings_of(int ranks, int k, int m, uint32_t steps,
                                               struct draw *draw)
{
    *draw = (struct draw){ranks, m};
    return (struct pcoll_world_settings){
        .ranks = ranks,
        .count = 2,
        .schedule = PCOLL_RECURSIVE_DOUBLING,
        .core = {.drawn_n = m, .arrivals_n = k, .steps = steps, .max_staleness = PCOLL_UNBOUNDED},
        .draw = draw_some,
        .draw_context = draw,
        .eager = true,
    };
}

static const char *name_of(const struct pcoll_world_settings *s)
{
    static _Thread_local char name[160];
    snprintf(name, sizeof name,
             "P=%d, %d of %d%s, grace %d, late %d, %s step, %d silent, %s, %d buckets%s", s->ranks,
             s->core.arrivals_n, s->core.drawn_n, s->core.waits_for_all ? " (waits for all)" : "",
             (int)s->core.grace, (int)s->core.late, s->newest_step ? "newest" : "next", s->silent_n,
             s->eager ? "eager" : "rendezvous", s->buckets > 1 ? s->buckets : 1,
             s->in_turn ? " in turn" : "");
    return name;
}

static void expect_clean(const struct pcoll_world_settings *s, bool late_possible)
{
    const bool is_large = s->ranks > (s->buckets > 1 || !s->eager ? 2 : 3);
    struct exploration e = explore_all(s, pcoll_world_check_end, is_large);
    cr_assert(e.problem == NULL, "%s: %s", name_of(s), e.problem);
    cr_assert(e.ends > 0);
    if (late_possible)
        cr_assert(e.saw_late > 0, "no order with a late rank was tried");
    fprintf(stderr, "every order: %s: %llu states\n", name_of(s), (unsigned long long)e.states);
}

/* With some ranks that never call, as many as the rule can do without: the others go on. */
static void every_grace(struct pcoll_world_settings s, int missing_n)
{
    for (int grace = 0; grace <= PCOLL_GRACE_FROM_FIRST; grace++) {
        s.core.grace = (enum pcoll_grace)grace;
        s.silent_n = 0;
        expect_clean(&s, s.core.arrivals_n < s.ranks);
        s.silent_n = missing_n;
        if (missing_n > 0)
            expect_clean(&s, false);
    }
}

/* Each k of m, with and without what else there is to a rule. @param s  from settings_of() */
static void every_order(struct pcoll_world_settings s, bool all_rules)
{
    struct draw *draw = s.draw_context;
    for (int m = 1; m <= s.ranks; m++) {
        draw->n = s.core.drawn_n = m;
        for (int k = 1; k <= m; k++) {
            s.core.arrivals_n = k;
            for (int late = 0; late <= PCOLL_LATE_DROP; late++) {
                s.core.late = (enum pcoll_late)late;
                s.newest_step = false;
                if (!all_rules) {
                    expect_clean(&s, k < s.ranks);
                    continue;
                }
                every_grace(s, m - k);
                s.newest_step = true;
                every_grace(s, m - k);
            }
        }
    }
    s.newest_step = false;
    s.core.waits_for_all = true;
    expect_clean(&s, false);
}

Test(orders, one_rank)
{
    struct draw draw;
    every_order(settings_of(1, 1, 1, 4, &draw), true);
}

Test(orders, two_ranks)
{
    struct draw draw;
    struct pcoll_world_settings s = settings_of(2, 1, 1, 4, &draw);
    every_order(s, true);
    s.eager = false;
    every_order(s, true);
}

Test(orders_wide, three_ranks)
{
    struct draw draw;
    every_order(settings_of(3, 1, 1, 3, &draw), true);
}
Test(orders, three_ranks_rendezvous)
{
    struct draw draw;
    struct pcoll_world_settings s = settings_of(3, 1, 1, 3, &draw);
    s.eager = false;
    every_order(s, false);
}
/* Millions of states: a test of its own for ctest, and none for sanitizers. */
Test(orders_long, four_ranks)
{
    struct draw draw;
    every_order(settings_of(4, 1, 1, 3, &draw), false);
}
Test(orders, four_ranks_all_rules)
{
    struct draw draw;
    every_order(settings_of(4, 1, 1, 1, &draw), true);
}

/* Two buckets: the one that is brought first decides for both. */
static void every_order_of_buckets(int ranks, uint32_t steps, bool all_rules)
{
    struct draw draw;
    struct pcoll_world_settings s = settings_of(ranks, 1, 1, steps, &draw);
    s.buckets = 2;
    every_order(s, all_rules);
    s.in_turn = true;
    every_order(s, all_rules);
}

Test(orders_wide, two_buckets_of_two_ranks)
{
    every_order_of_buckets(2, 3, true);
}
Test(orders_long, two_buckets_of_three_ranks)
{
    every_order_of_buckets(3, 2, false);
}
/* Where several ranks have to arrive there are fewer orders, and further steps can be tried. */
Test(orders_long, two_buckets_of_four_ranks)
{
    static const struct {
        int ranks, k, m;
        uint32_t steps;
    } points[] = {{3, 2, 2, 3}, {3, 2, 3, 3}, {4, 3, 3, 2}, {4, 3, 4, 2}};
    for (size_t i = 0; i < 4 * sizeof points / sizeof *points; i++) {
        struct draw draw;
        struct pcoll_world_settings s = settings_of(points[i / 4].ranks, points[i / 4].k,
                                                    points[i / 4].m, points[i / 4].steps, &draw);
        s.buckets = 2;
        s.in_turn = i % 2;
        s.newest_step = i / 2 % 2;
        expect_clean(&s, true);
    }
}

/* The reduction used for four ranks reaches the same ends as the full search does. */
Test(orders, reduction_loses_nothing)
{
    struct draw draw;
    for (int m = 1; m <= 3; m++) {
        for (int eager = 0; eager <= 1; eager++) {
            struct pcoll_world_settings s = settings_of(3, 1, m, 3, &draw);
            s.eager = eager;
            struct exploration full = explore_all(&s, pcoll_world_check_end, false);
            struct exploration reduced = explore_all(&s, pcoll_world_check_end, true);
            cr_assert(full.problem == NULL && reduced.problem == NULL);
            cr_assert(eq(u64, full.ends, reduced.ends));
            cr_assert(reduced.states < full.states);
        }
    }
}

Test(orders_wide, bounds_and_closing_round)
{
    struct draw draw;
    for (int i = 0; i < 3; i++) {
        const int ranks = i == 1 ? 3 : 2;
        struct pcoll_world_settings s = settings_of(ranks, 1, ranks, 4, &draw);
        s.buckets = i == 2 ? 2 : 1;
        s.core.sync_period = 2;
        expect_clean(&s, true);
        s.core.flush = true;
        expect_clean(&s, true);
        s.core.sync_period = 0;
        expect_clean(&s, true);
        for (uint32_t bound = 0; bound <= 2; bound++) {
            s.core.max_staleness = bound;
            expect_clean(&s, false);
        }
        s.core.drawn_n = 1;
        expect_clean(&s, false);
    }
}

/* max_staleness 0 is sync: nobody takes part without its gradient of this round. */
Test(orders, staleness_bound_zero_has_no_late_call)
{
    struct draw draw;
    struct pcoll_world_settings s = settings_of(3, 1, 3, 3, &draw);
    s.core.max_staleness = 0;
    struct exploration e = explore_all(&s, pcoll_world_check_end, false);
    cr_assert(e.problem == NULL, "%s", e.problem);
    cr_assert(eq(u64, e.saw_late, 0));
}

Test(orders, other_schedules)
{
    struct draw draw;
    for (int schedule = 0; schedule < PCOLL_SCHEDULE_LAST; schedule++) {
        for (int ranks = 2; ranks <= 3; ranks++) {
            struct pcoll_world_settings s = settings_of(ranks, 1, ranks, 3, &draw);
            s.schedule = (enum pcoll_schedule_kind)schedule;
            s.count = 4;
            expect_clean(&s, true);
            s.eager = false;
            expect_clean(&s, true);
        }
    }
}

/* Applications pause twice, after different numbers of calls: nobody waits for ever, and at the end
   of a pause nothing is left. */
static void expect_pauses(struct pcoll_world_settings s)
{
    s.core.steps = 8;
    s.core.pauses = true;
    s.pauses_n = 2;
    struct exploration e = explore_all(&s, pcoll_world_check_pauses, false);
    cr_assert(e.problem == NULL, "%s, pauses, sync_period %u: %s", name_of(&s), s.core.sync_period,
              e.problem);
    cr_assert(e.ends > 0);
    fprintf(stderr, "every order: %s, pauses: %llu states\n", name_of(&s),
            (unsigned long long)e.states);
}

Test(orders_wide, pauses)
{
    struct draw draw;
    for (int ranks = 1; ranks <= 3; ranks++) {
        for (int m = 1; m <= ranks; m++) {
            for (int k = 1; k <= m; k++) {
                struct pcoll_world_settings s = settings_of(ranks, k, m, 1, &draw);
                for (int grace = 0; grace <= PCOLL_GRACE_FROM_FIRST; grace++) {
                    s.core.grace = (enum pcoll_grace)grace;
                    s.newest_step = false;
                    for (s.core.sync_period = 0; s.core.sync_period <= 2; s.core.sync_period++)
                        expect_pauses(s);
                    s.core.sync_period = 0;
                    s.newest_step = true;
                    expect_pauses(s);
                }
                s.core.grace = PCOLL_GRACE_NONE;
                s.core.late = PCOLL_LATE_DROP;
                expect_pauses(s);
                s.core.late = PCOLL_LATE_ACCUMULATE;
                s.core.max_staleness = 1;
                expect_pauses(s);
            }
        }
    }
}

Test(orders, pauses_of_two_buckets)
{
    struct draw draw;
    for (int m = 1; m <= 2; m++) {
        struct pcoll_world_settings s = settings_of(2, m, m, 1, &draw);
        s.buckets = 2;
        expect_pauses(s);
        s.core.sync_period = 2;
        expect_pauses(s);
        s.core.sync_period = 1;
        expect_pauses(s);
    }
}

/* ---- random orders of larger systems ----------------------------------------------------------
 */

static void random_orders(const struct pcoll_world_settings *s, uint64_t seeds)
{
    for (uint64_t seed = 0; seed < seeds; seed++) {
        struct pcoll_world_totals totals;
        struct exploration e = explore_random(s, seed, &totals);
        cr_assert(e.problem == NULL, "%s, schedule %d, seed %llu: %s", name_of(s), (int)s->schedule,
                  (unsigned long long)seed, e.problem);
    }
}

static void random_policies(struct pcoll_world_settings s)
{
    const uint64_t few = s.ranks <= 12 ? 2 : 1;
    random_orders(&s, s.ranks <= 12 ? 3 : 1);
    s.eager = false;
    s.core.late = PCOLL_LATE_REPLACE;
    random_orders(&s, few);
    s.newest_step = true;
    s.core.grace = PCOLL_GRACE_FROM_FIRST;
    random_orders(&s, few);
    s.core.late = PCOLL_LATE_DROP;
    s.core.sync_period = 3;
    random_orders(&s, few);
    s.newest_step = false;
    s.core.grace = PCOLL_GRACE_FROM_ENOUGH;
    random_orders(&s, few);
    s.core.late = PCOLL_LATE_ACCUMULATE;
    s.core.max_staleness = 1;
    s.core.flush = true;
    random_orders(&s, few);
    s.newest_step = true;
    s.core.max_staleness = PCOLL_UNBOUNDED;
    random_orders(&s, few);
    s.buckets = 3;
    random_orders(&s, few);
    s.newest_step = false;
    s.in_turn = true;
    s.core.sync_period = 0;
    random_orders(&s, few);
}

Test(orders_long, random_orders_of_many_ranks)
{
    static const int ranks[] = {2, 3, 5, 7, 8, 9, 12, 24, 33, 64};
    for (size_t i = 0; i < sizeof ranks / sizeof *ranks; i++) {
        const int p = ranks[i], half = (p + 1) / 2;
        const struct {
            int k, m;
        } points[] = {{1, 1}, {1, half}, {half, half}, {1, p}, {half, p}, {p - 1, p}, {p, p}};
        for (int schedule = 0; schedule < PCOLL_SCHEDULE_LAST; schedule++) {
            if (schedule == PCOLL_RING && p > 33)
                continue; /* 126 steps a round: slow, and no different from 33 ranks */
            for (size_t n = 0; n < sizeof points / sizeof *points; n++) {
                struct draw draw;
                struct pcoll_world_settings s = settings_of(p, points[n].k, points[n].m, 5, &draw);
                s.schedule = (enum pcoll_schedule_kind)schedule;
                s.node_ranks = 3; /* 9 ranks: a ring inside a ring */
                s.count = (size_t)p + 1;
                random_policies(s);
                s.core.waits_for_all = true;
                if (n == 0)
                    random_policies(s);
            }
        }
    }
}

/* From one initiator: P - 1 tokens for powers of two, at most 2^ceil(log2 P) - 1 otherwise. */
Test(orders, broadcast_costs_what_it_should)
{
    for (int ranks = 1; ranks <= 64; ranks++) {
        struct draw draw;
        struct pcoll_world_settings s = settings_of(ranks, 1, 1, 1, &draw);
        const uint64_t bound = (UINT64_C(1) << pcoll_distances_n(ranks)) - 1;
        for (uint64_t seed = 0; seed < 20; seed++) {
            struct pcoll_world_totals totals;
            struct exploration e = explore_random(&s, seed, &totals);
            cr_assert(e.problem == NULL, "P=%d: %s", ranks, e.problem);
            cr_assert(totals.tokens >= (uint64_t)ranks - 1 && totals.tokens <= bound,
                      "P=%d: %llu tokens", ranks, (unsigned long long)totals.tokens);
        }
    }
}
