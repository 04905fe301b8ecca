/*
 * Sparse and partial together: residuals + sums = gradients exactly, the same sum on all ranks, and
 * late ranks are late.
 */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include "sim/pcoll/sparse/partial.h"
#include "tests/helpers/ranks.h"
#include "tests/helpers/role_of.h"
#include "tests/helpers/sparse_ranks.h"

#define N 60u
#define STEPS 30u

/* One way to start rounds. */
struct variant {
    const char *name;
    bool waits_for_all;
    int drawn;      /* of more ranks: all; 0: all */
    bool needs_all; /* that were drawn; otherwise one */
    uint32_t sync_period, max_staleness;
    uint32_t k;
};

static const struct variant variants[] = {
    {"solo", false, 0, false, 0, PCOLL_UNBOUNDED, 6},
    {"majority", false, 1, false, 0, PCOLL_UNBOUNDED, 6},
    {"quorum", false, 3, true, 0, PCOLL_UNBOUNDED, 3},
    {"sync", true, 0, false, 0, PCOLL_UNBOUNDED, 6},
    {"solo, period", false, 0, false, 4, PCOLL_UNBOUNDED, 1},
    {"majority, bound", false, 1, false, 0, 2, 60},
    {"nothing", false, 1, false, 0, PCOLL_UNBOUNDED, 0},
};

struct draw {
    int ranks, n;
};

static struct pcoll_role draw(void *context, uint32_t round, int rank)
{
    const struct draw *d = context;
    int drawn[64];
    for (int i = 0; i < d->n; i++)
        drawn[i] = (int)((sparse_hash(9, 9, round) + (uint32_t)i) % (uint32_t)d->ranks);
    return role_of(rank, drawn, d->n);
}

static float gradient_at(uint32_t rank, uint32_t step, uint32_t i)
{
    const uint32_t h = sparse_hash(rank + 1, step, i);
    return h % 2 ? 0 : (float)((int)(h >> 8 & 63) - 31);
}

struct tally {
    float brought[N], applied[N], sum[N], own[N];
    struct pcoll_entry entries[N];
    uint64_t fresh;
};

static struct pcoll_sparse_view gradient_of(struct tally *t, int rank, int ranks, uint32_t step)
{
    for (uint32_t i = 0; i < N; i++) {
        t->own[i] = gradient_at((uint32_t)rank, step, i);
        for (uint32_t r = 0; r < (uint32_t)ranks; r++)
            t->brought[i] += gradient_at(r, step, i);
    }
    return pcoll_view_of_entries(t->entries, sparse_entries_of(t->own, N, t->entries), N);
}

static void apply(struct pcoll_host *host, struct tally *t, const struct pcoll_sparse_view *sum,
                  const char *name)
{
    pcoll_view_copy(sum, t->sum);
    ranks_assert_same(host, t->sum, sizeof t->sum, name);
    for (uint32_t i = 0; i < N; i++)
        t->applied[i] += t->sum[i];
}

static struct pcoll_partial_spec spec_of(const struct variant *v, struct draw *d)
{
    d->n = v->drawn && v->drawn < d->ranks ? v->drawn : d->ranks;
    return (struct pcoll_partial_spec){.core = {.waits_for_all = v->waits_for_all,
                                                .drawn_n = d->n,
                                                .arrivals_n = v->needs_all ? d->n : 1,
                                                .late = PCOLL_LATE_REPLACE,
                                                .sync_period = v->sync_period,
                                                .max_staleness = v->max_staleness,
                                                .steps = STEPS,
                                                .flush = true},
                                       .n = N,
                                       .k = v->k,
                                       .costs = {.select_s_per_element = 1e-7},
                                       .draw = draw,
                                       .draw_context = d};
}

/* A barrier between steps: every rank gets the sum of every round. */
static void conserve(struct pcoll_host *host, const struct variant *v)
{
    static const struct pcoll_costs costs = {.call_s = 1e-6, .notice_s = 1e-6};
    const int rank = pcoll_host_rank(host);
    struct draw d = {.ranks = pcoll_host_ranks(host)};
    struct pcoll_engine *engine;
    struct pcoll_partial *partial;
    struct pcoll_sparse_view sum;
    struct pcoll_outcome outcome;
    struct tally *t = calloc(1, sizeof *t);
    const struct pcoll_partial_spec spec = spec_of(v, &d);
    sparse_check(pcoll_engine_create(host, &costs, &engine));
    sparse_check(pcoll_partial_create(engine, host, &spec, &partial));
    sparse_check(pcoll_engine_start(engine));
    for (uint32_t step = 0; step < STEPS; step++) {
        pcoll_engine_barrier(engine);
        pcoll_host_charge(host, 1e-6 * (sparse_hash((uint32_t)rank, step, 77) % 200));
        const struct pcoll_sparse_view gradient = gradient_of(t, rank, d.ranks, step);
        sparse_check(pcoll_partial_call(partial, &gradient, &sum, &outcome));
        cr_assert(eq(u32, outcome.newest_round, step));
        t->fresh += outcome.fresh;
        apply(host, t, &sum, v->name);
    }
    sparse_check(pcoll_partial_flush(partial, &sum, &outcome));
    apply(host, t, &sum, v->name);
    const struct pcoll_sparse_view left = pcoll_partial_residual(partial);
    pcoll_view_copy(&left, t->own);
    sparse_check(pcoll_engine_finish(engine));
    ranks_sum(host, t->own, t->sum, N);
    for (uint32_t i = 0; i < N; i++)
        cr_assert(t->sum[i] + t->applied[i] == t->brought[i],
                  "%s P=%d element %u: residuals %g + applied %g, brought %g", v->name, d.ranks, i,
                  (double)t->sum[i], (double)t->applied[i], (double)t->brought[i]);
    /* Somebody was late where that can be, and nobody where not. */
    const bool waits = v->waits_for_all || d.ranks == 1;
    cr_assert(waits == (t->fresh == STEPS * (uint64_t)d.ranks) || (v->needs_all && d.n == d.ranks),
              "%s P=%d: %u fresh", v->name, d.ranks, (unsigned)t->fresh);
    pcoll_partial_destroy(partial);
    free(t);
}

static void all_variants(void *argument, struct pcoll_host *host)
{
    (void)argument;
    for (size_t i = 0; i < sizeof variants / sizeof *variants; i++)
        conserve(host, &variants[i]);
}

/* ---- a rank that is late ----------------------------------------------------------------------
 */

#define LATE_RANK 1
#define LATE_STEPS 8u
#define LATE_K 5u

/* All but one rank are the quorum. */
static struct pcoll_role draw_others(void *context, uint32_t round, int rank)
{
    const struct draw *d = context;
    int drawn[64];
    (void)round;
    for (int i = 0, r = 0; r < d->ranks; r++) {
        if (r != LATE_RANK)
            drawn[i++] = r;
    }
    return role_of(rank, drawn, d->ranks - 1);
}

/* The k largest of @p vector, ties by index. */
static void select_largest(const float *vector, float *selection)
{
    memset(selection, 0, N * sizeof *selection);
    for (uint32_t j = 0; j < LATE_K; j++) {
        uint32_t largest = 0;
        for (uint32_t i = 1; i < N; i++) {
            if (fabsf(vector[i] - selection[i]) > fabsf(vector[largest] - selection[largest]))
                largest = i;
        }
        selection[largest] = vector[largest];
    }
}

static void move(float *from, float *to, const float *values)
{
    for (uint32_t i = 0; i < N; i++) {
        from[i] -= values[i];
        to[i] += values[i];
    }
}

/* What all ranks have in their residuals; what the late one has selected and nobody has taken. */
struct model {
    float residuals[64][N], waiting[N];
    float sum[N];
};

/* A round that starts without the late rank takes what waits of it, which is nothing after a step
   in which it was in time: then its block is empty. */
static void expect(struct model *m, int ranks, uint32_t step, bool is_late)
{
    float selection[N];
    memset(m->sum, 0, sizeof m->sum);
    if (is_late)
        move(m->residuals[LATE_RANK], m->sum, m->waiting);
    memset(m->waiting, 0, sizeof m->waiting);
    for (int r = 0; r < ranks; r++) {
        for (uint32_t i = 0; i < N; i++)
            m->residuals[r][i] += gradient_at((uint32_t)r, step, i);
        select_largest(m->residuals[r], selection);
        if (is_late && r == LATE_RANK)
            memcpy(m->waiting, selection, sizeof selection);
        else
            move(m->residuals[r], m->sum, selection);
    }
}

/* In two steps of three one rank comes a second after the round has started. */
static void one_is_late(void *argument, struct pcoll_host *host)
{
    (void)argument;
    static const struct pcoll_costs costs = {.call_s = 1e-6, .notice_s = 1e-6};
    const int rank = pcoll_host_rank(host);
    struct draw d = {.ranks = pcoll_host_ranks(host)};
    struct pcoll_engine *engine;
    struct pcoll_partial *partial;
    struct pcoll_sparse_view sum;
    struct pcoll_outcome outcome;
    struct tally *t = calloc(1, sizeof *t);
    struct model *m = calloc(1, sizeof *m);
    const struct pcoll_partial_spec spec = {.core = {.drawn_n = d.ranks - 1,
                                                     .arrivals_n = d.ranks - 1,
                                                     .late = PCOLL_LATE_REPLACE,
                                                     .max_staleness = PCOLL_UNBOUNDED,
                                                     .steps = LATE_STEPS},
                                            .n = N,
                                            .k = LATE_K,
                                            .draw = draw_others,
                                            .draw_context = &d};
    sparse_check(pcoll_engine_create(host, &costs, &engine));
    sparse_check(pcoll_partial_create(engine, host, &spec, &partial));
    sparse_check(pcoll_engine_start(engine));
    for (uint32_t step = 0; step < LATE_STEPS; step++) {
        const bool is_late = step % 3 != 2;
        pcoll_engine_barrier(engine);
        const bool waits = is_late == (rank == LATE_RANK); /* the late one, or all others */
        pcoll_host_charge(host, waits ? 1 : 0);
        const struct pcoll_sparse_view gradient = gradient_of(t, rank, d.ranks, step);
        sparse_check(pcoll_partial_call(partial, &gradient, &sum, &outcome));
        expect(m, d.ranks, step, is_late);
        cr_assert(eq(u32, outcome.fresh, (uint32_t)d.ranks - is_late), "step %u", step);
        pcoll_view_copy(&sum, t->sum);
        const struct pcoll_sparse_view left = pcoll_partial_residual(partial);
        pcoll_view_copy(&left, t->own);
        for (uint32_t i = 0; i < N; i++) {
            cr_assert(t->sum[i] == m->sum[i], "P=%d step %u element %u: sum %g, not %g", d.ranks,
                      step, i, (double)t->sum[i], (double)m->sum[i]);
            cr_assert(t->own[i] == m->residuals[rank][i],
                      "P=%d step %u rank %d element %u: residual %g, not %g", d.ranks, step, rank,
                      i, (double)t->own[i], (double)m->residuals[rank][i]);
        }
    }
    sparse_check(pcoll_engine_finish(engine));
    pcoll_partial_destroy(partial);
    free(t);
    free(m);
}

Test(sparse_partial, late_rank_sends_nothing_and_keeps_all_3)
{
    ranks_run(3, one_is_late, NULL);
}

Test(sparse_partial, late_rank_sends_nothing_and_keeps_all_8)
{
    ranks_run(8, one_is_late, NULL);
}

/* ---- numbers of ranks -------------------------------------------------------------------------
 */

Test(sparse_partial, conserves)
{
    for (int ranks = 1; ranks <= 33; ranks++)
        ranks_run(ranks, all_variants, NULL);
}
