/*
 * Every order of events when each round has its own terms, as under a policy. Beyond the checks of
 * orders.c, no round may start before its own terms allow it. A rank that never calls shows that
 * no round waits for more than they require.
 */
#include <stdcountof.h>
#include <stdio.h>

#include <criterion/criterion.h>

#include "tests/helpers/memory_internal.h"
#include "tests/helpers/role_of.h"
#include "tests/pcoll/explore.h"

#define RANKS_MAX 4
#define ROUNDS_MAX 3
#define CHOICES_MAX 64

#define NONE PCOLL_GRACE_NONE
#define ENOUGH PCOLL_GRACE_FROM_ENOUGH
#define FIRST PCOLL_GRACE_FROM_FIRST

/* The terms of one round. */
struct choice {
    int k, m;
    enum pcoll_grace grace;
    int drawn[RANKS_MAX];
};

struct plan {
    struct choice of_round[ROUNDS_MAX];
    /* These show that a search has reached the cases that it was written for. */
    bool saw_large_report; /* for the next round, with more arrivals than the present m */
    bool saw_old_timer;    /* which can expire in a round without grace */
};

static struct pcoll_role draw_planned(void *context, uint32_t round, int rank)
{
    const struct choice *c = &((const struct plan *)context)->of_round[round];
    struct pcoll_role role = role_of(rank, c->drawn, c->m);
    role.terms.drawn_n = c->m;
    role.terms.arrivals_n = c->k;
    role.terms.grace = c->grace;
    role.terms.grace_s = 1 + round;
    return role;
}

/* ---- what every state must look like --------------------------------------------------------- */

static const char *check_rank(const struct pcoll_world *w, const struct pcoll_tables *t, int rank)
{
    struct plan *plan = t->settings.draw_context;
    const struct pcoll_core *core = core_of(w, t, rank);
    const struct choice *c = &plan->of_round[core->round];
    const struct queue *timers = timers_of(w, t, rank);
    int arrived = 0;

    for (int i = 0; i < c->m; i++)
        arrived += (int)(node_of(w, t, c->drawn[i])->called >> core->round & 1);
    plan->saw_large_report |= core->next_arrivals > c->m;
    plan->saw_old_timer |= timers->n > 0 && c->grace == NONE && !core->start.is_known;
    if (core->role.terms.grace_s != 1 + core->round)
        return "a timer would have the length of another round";
    if (timers->n > 0 && timers->signals[timers->n - 1].round == core->round &&
        (c->grace == NONE || arrived < (c->grace == ENOUGH ? c->k : 1)))
        return "a timer runs that the terms of its round do not allow";
    if (!core->start.is_known)
        return NULL;
    if (arrived < c->k)
        return "a round started before its own k ranks had arrived";
    if (c->grace != NONE && arrived < c->m && !ledger_of(w, t, core->round)->timer_ran_out)
        return "a round started before its own grace was over";
    return NULL;
}

static const char *check_terms(const struct pcoll_world *w, const struct pcoll_tables *t)
{
    const char *problem = NULL;
    for (int rank = 0; rank < t->settings.ranks && !problem; rank++) {
        const struct pcoll_core *core = core_of(w, t, rank);
        if (!pcoll_core_is_blocking(core, core->round))
            problem = check_rank(w, t, rank);
    }
    return problem;
}

/* ---- searches -------------------------------------------------------------------------------- */

/* The fixed terms must have no effect. The world still checks starts by them, which 1 of 1 never
   forbids. */
static struct pcoll_world_settings settings_of(int ranks, uint32_t steps)
{
    return (struct pcoll_world_settings){
        .ranks = ranks,
        .count = 1,
        .schedule = PCOLL_RECURSIVE_DOUBLING,
        .core = {.drawn_n = 1,
                 .arrivals_n = 1,
                 .terms_vary = true,
                 .steps = steps,
                 .max_staleness = PCOLL_UNBOUNDED},
        .draw = draw_planned,
        .eager = true,
    };
}

static void print_case(const struct pcoll_world_settings *s, const struct plan *plan)
{
    fprintf(stderr, "P=%d, late %d, sync_period %u, max_staleness %d, %d silent, %d buckets\n",
            s->ranks, (int)s->core.late, s->core.sync_period, (int)s->core.max_staleness,
            s->silent_n, s->buckets > 1 ? s->buckets : 1);
    for (uint32_t round = 0; round < s->core.steps; round++) {
        const struct choice *c = &plan->of_round[round];
        fprintf(stderr, "round %u: grace %d, %d of the ranks", round, (int)c->grace, c->k);
        for (int i = 0; i < c->m; i++)
            fprintf(stderr, " %d", c->drawn[i]);
        fputc('\n', stderr);
    }
}

static bool needs_rank(const struct choice *c, int rank)
{
    return c->k == c->m && role_of(rank, c->drawn, c->m).below_n > 0;
}

static bool needs_last_rank(const struct pcoll_world_settings *s, const struct plan *plan)
{
    bool needs = s->core.sync_period > 0 || s->core.max_staleness != PCOLL_UNBOUNDED;
    for (uint32_t round = 0; round < s->core.steps; round++)
        needs = needs || needs_rank(&plan->of_round[round], s->ranks - 1);
    return needs || s->core.flush;
}

static void expect_clean(struct pcoll_world_settings s, struct plan *plan, bool keeps_old_signals)
{
    const struct search_options options = {.check = pcoll_world_check_end,
                                           .check_state = check_terms,
                                           .reduce = s.ranks > 2 || s.buckets > 1,
                                           .keeps_old_signals = keeps_old_signals};
    const int silent_max = needs_last_rank(&s, plan) ? 0 : 1;

    s.draw_context = plan;
    for (s.silent_n = 0; s.silent_n <= silent_max; s.silent_n++) {
        const struct exploration e = explore_with(&s, options);
        if (e.problem || e.ends == 0) {
            print_case(&s, plan);
            cr_assert_fail("%s", e.problem ? e.problem : "no order has an end");
        }
    }
}

/* ---- all terms of 2 or 3 ranks --------------------------------------------------------------- */

struct choices {
    struct choice all[CHOICES_MAX];
    int n;
};

/* A policy's grace is removed where k = m, because it cannot matter. */
static void add_rules(struct choices *choices, struct choice c)
{
    for (c.k = 1; c.k <= c.m; c.k++) {
        for (c.grace = NONE; c.grace <= (c.k < c.m ? FIRST : NONE); c.grace++)
            choices->all[choices->n++] = c;
    }
}

/* Of three drawn ranks, the last two both report to the first, so their order does not matter. */
static struct choices all_choices(int ranks)
{
    struct choices choices = {};
    for (int root = 0; root < ranks; root++) {
        add_rules(&choices, (struct choice){.m = 1, .drawn = {root}});
        for (int i = 1; i < ranks; i++)
            add_rules(&choices, (struct choice){.m = 2, .drawn = {root, (root + i) % ranks}});
        if (ranks == 3)
            add_rules(&choices,
                      (struct choice){.m = 3, .drawn = {root, (root + 1) % 3, (root + 2) % 3}});
    }
    return choices;
}

/* Every @p stride-th sequence of terms. A prime above the number of choices varies all rounds. */
static void try_sequences(struct pcoll_world_settings s, int stride, bool keeps_old_signals)
{
    const struct choices choices = all_choices(s.ranks);
    struct plan plan = {};
    int sequences_n = 1;

    for (uint32_t round = 0; round < s.core.steps; round++)
        sequences_n *= choices.n;
    for (int sequence = 0; sequence < sequences_n; sequence += stride) {
        for (int round = 0, rest = sequence; round < (int)s.core.steps; round++, rest /= choices.n)
            plan.of_round[round] = choices.all[rest % choices.n];
        expect_clean(s, &plan, keeps_old_signals);
    }
}

/* The other settings of a collective, one or two at a time. A fixed grace must change nothing. */
static void try_variants(struct pcoll_world_settings plain, int stride)
{
    struct pcoll_world_settings s[7];
    for (size_t i = 0; i < countof(s); i++)
        s[i] = plain;
    s[0].core.late = PCOLL_LATE_REPLACE;
    s[0].core.grace = ENOUGH;
    s[1].core.late = PCOLL_LATE_DROP;
    s[1].core.grace = FIRST;
    s[2].core.sync_period = 2;
    s[3].core.max_staleness = 0;
    s[4].core.max_staleness = 1;
    s[4].core.flush = true;
    s[5].newest_step = true;
    s[6].eager = false;
    for (size_t i = 0; i < countof(s); i++)
        try_sequences(s[i], stride, plain.ranks == 2);
}

Test(terms, all_pairs_on_two_ranks)
{
    try_sequences(settings_of(2, 2), 1, true);
    try_variants(settings_of(2, 2), 1);
}

Test(terms, some_triples_on_two_ranks)
{
    try_sequences(settings_of(2, 3), 11, true);
    try_variants(settings_of(2, 3), 37);
}

Test(terms, some_pairs_with_two_buckets)
{
    struct pcoll_world_settings s = settings_of(2, 2);
    s.buckets = 2;
    try_sequences(s, 11, false);
}

Test(terms, some_pairs_on_three_ranks)
{
    try_sequences(settings_of(3, 2), 53, false);
}

Test(terms_long, all_pairs_on_three_ranks)
{
    try_sequences(settings_of(3, 2), 1, false);
    try_sequences(settings_of(3, 2), 307, true);
}

Test(terms_long, some_triples_on_three_ranks)
{
    try_sequences(settings_of(3, 3), 10007, false);
    try_variants(settings_of(3, 3), 25013);
}

/* ---- chosen terms ---------------------------------------------------------------------------- */

/* A single report has two arrivals only in a tree of at least four ranks. */
Test(terms, early_report_with_more_arrivals_than_the_present_m)
{
    struct plan plan = {.of_round = {{1, 1, NONE, {0}}, {4, 4, NONE, {1, 0, 2, 3}}}};
    expect_clean(settings_of(4, 2), &plan, false);
    cr_assert(plan.saw_large_report);
}

/* Rank 2 must report without waiting for rank 3, although the previous round needed all. */
Test(terms, subtree_reports_by_the_new_k)
{
    struct plan plan = {.of_round = {{3, 3, NONE, {0, 1, 2}}, {3, 4, NONE, {0, 1, 2, 3}}}};
    expect_clean(settings_of(4, 2), &plan, false);
}

Test(terms, old_timer_in_a_round_without_grace)
{
    for (enum pcoll_grace grace = ENOUGH; grace <= FIRST; grace++) {
        struct plan plan = {.of_round = {{1, 2, grace, {0, 1}}, {2, 2, NONE, {1, 0}}}};
        expect_clean(settings_of(2, 2), &plan, true);
        cr_assert(plan.saw_old_timer);
    }
}

Test(terms_long, some_pairs_on_four_ranks)
{
    static const struct choice choices[] = {
        {1, 1, NONE, {2}},          {1, 2, FIRST, {3, 0}},        {2, 3, ENOUGH, {1, 3, 0}},
        {3, 4, NONE, {2, 1, 0, 3}}, {3, 4, ENOUGH, {0, 3, 1, 2}}, {3, 4, FIRST, {3, 2, 1, 0}},
    };
    const size_t n = countof(choices);
    for (size_t i = 0; i < n * n; i++) {
        struct plan plan = {.of_round = {choices[i / n], choices[i % n]}};
        if (i / n != i % n)
            expect_clean(settings_of(4, 2), &plan, false);
    }
}
