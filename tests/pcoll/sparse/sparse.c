/*
 * Sparse allreduce: against dense sums and exact top-k, the same bits everywhere,
 * conservation with error feedback, bad values.
 */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include "sim/pcoll/sparse/residual.h"
#include "tests/helpers/ranks.h"
#include "tests/helpers/sparse_ranks.h"

/* Vectors of one size that a check works with. */
struct scratch {
    int rank, ranks;
    uint32_t n;
    float *own, *expected, *got;
    struct pcoll_entry *entries;
};

static struct scratch scratch_create(const struct pcoll_host *host, uint32_t n)
{
    struct scratch s = {.rank = pcoll_host_rank(host), .ranks = pcoll_host_ranks(host), .n = n};
    s.own = calloc(n + 1, sizeof *s.own);
    s.expected = calloc(n + 1, sizeof *s.expected);
    s.got = calloc(n + 1, sizeof *s.got);
    s.entries = calloc(n + 1, sizeof *s.entries);
    return s;
}

static void scratch_destroy(struct scratch *s)
{
    free(s->own);
    free(s->expected);
    free(s->got);
    free(s->entries);
}

/* The vector as it is, or as entries. */
static struct pcoll_sparse_view view_of(const struct scratch *s, bool is_dense)
{
    if (is_dense)
        return pcoll_view_of_dense(s->own, s->n);
    return pcoll_view_of_entries(s->entries, sparse_entries_of(s->own, s->n, s->entries), s->n);
}

static size_t sizes_of(int ranks, uint32_t sizes[6])
{
    const uint32_t p = (uint32_t)ranks;
    const uint32_t all[6] = {0, 1, p - 1, p, p + 1, 200};
    memcpy(sizes, all, sizeof all);
    return 6;
}

/* ---- k = n is the dense sum -------------------------------------------------------------------
 */

static void full_density(struct pcoll_host *host, const struct sparse_row *row, uint32_t n,
                         bool is_dense)
{
    struct scratch s = scratch_create(host, n);
    const struct pcoll_sparse_spec spec = sparse_spec(row->kind, n, n);
    struct pcoll_sparse *sparse;
    struct pcoll_sparse_result result;
    sparse = pcoll_sparse_create(host, &spec);
    for (uint32_t step = 0; step < 4; step++) {
        for (uint32_t i = 0; i < n; i++)
            s.own[i] = (float)((int)(sparse_hash((uint32_t)s.rank, step, i) % 199) - 99);
        const struct pcoll_sparse_view vector = view_of(&s, is_dense);
        sparse_check(pcoll_sparse_call(sparse, &vector, &result));
        pcoll_view_copy(&result.sum, s.got);
        ranks_sum(host, s.own, s.expected, n);
        for (uint32_t i = 0; i < n; i++)
            cr_assert(s.got[i] == s.expected[i], "%s: P=%d n=%u step %u element %u: %g not %g",
                      row->name, s.ranks, n, step, i, (double)s.got[i], (double)s.expected[i]);
    }
    pcoll_host_meet(host);
    pcoll_sparse_destroy(sparse);
    scratch_destroy(&s);
}

/* ---- ranks that agree -------------------------------------------------------------------------
 */

/* The exact top-k by sorting. */
static void expect_top(const struct scratch *s, uint32_t k)
{
    size_t stored = sparse_entries_of(s->own, s->n, s->entries);
    qsort(s->entries, stored, sizeof *s->entries, sparse_by_magnitude);
    memset(s->expected, 0, s->n * sizeof *s->expected);
    for (size_t i = 0; i < stored && i < k; i++)
        s->expected[s->entries[i].index] = s->entries[i].value * (float)s->ranks;
}

/* Values 0 to 7 with signs: many ties, many zeros. All ranks have the same. */
static void agreeing(struct pcoll_host *host, const struct sparse_row *row, uint32_t n, uint32_t k,
                     uint32_t levels)
{
    struct scratch s = scratch_create(host, n);
    struct pcoll_sparse_spec spec = sparse_spec(row->kind, n, k);
    struct pcoll_sparse *sparse;
    struct pcoll_sparse_result result;
    spec.threshold_period = 1;
    sparse = pcoll_sparse_create(host, &spec);
    for (uint32_t step = 0; step < 3; step++) {
        for (uint32_t i = 0; i < n; i++) {
            const uint32_t h = sparse_hash(7, step, i);
            s.own[i] = (float)(h % levels) * (h >> 16 & 1 ? 1.0f : -1.0f);
        }
        expect_top(&s, k);
        const struct pcoll_sparse_view vector = pcoll_view_of_dense(s.own, n);
        sparse_check(pcoll_sparse_call(sparse, &vector, &result));
        pcoll_view_copy(&result.sum, s.got);
        for (uint32_t i = 0; i < n; i++)
            cr_assert(s.got[i] == s.expected[i], "%s: P=%d n=%u k=%u step %u element %u: %g not %g",
                      row->name, s.ranks, n, k, step, i, (double)s.got[i], (double)s.expected[i]);
    }
    pcoll_host_meet(host);
    pcoll_sparse_destroy(sparse);
    scratch_destroy(&s);
}

static bool is_exact(enum pcoll_sparse_kind kind)
{
    return kind != PCOLL_DENSE && kind != PCOLL_GAUSSIANK;
}

/* ---- conservation -----------------------------------------------------------------------------
 */

/* Mostly zeros; magnitudes from 1 to 40 with few above 30; some steps bring nothing at all. */
static float gradient_at(uint32_t rank, uint32_t step, uint32_t i)
{
    const uint32_t h = sparse_hash(rank + 1, step, i);
    if (step % 5 == 3 || h % 3)
        return 0;
    const float size = (float)(h % 30 + (h >> 8 & 31 ? 0 : 10) + 1);
    return h >> 20 & 1 ? size : -size;
}

static void conserve(struct pcoll_host *host, const struct pcoll_sparse_spec *spec,
                     const char *name, bool is_dense)
{
    struct scratch s = scratch_create(host, spec->n);
    struct pcoll_residual residual;
    struct pcoll_sparse *sparse;
    struct pcoll_sparse_result result;
    float *applied = calloc(spec->n + 1, sizeof *applied);
    float *brought = calloc(spec->n + 1, sizeof *brought);
    pcoll_residual_init(&residual, host, spec->n,
                        is_dense ? PCOLL_RESIDUAL_DENSE : PCOLL_RESIDUAL_LIST);
    sparse = pcoll_sparse_create(host, spec);
    for (uint32_t step = 0; step < 12; step++) {
        for (uint32_t i = 0; i < spec->n; i++) {
            s.own[i] = gradient_at((uint32_t)s.rank, step, i);
            brought[i] += s.own[i];
        }
        const struct pcoll_sparse_view gradient = view_of(&s, is_dense);
        pcoll_residual_add(&residual, 1, &gradient);
        const struct pcoll_sparse_view vector = pcoll_residual_view(&residual);
        sparse_check(pcoll_sparse_call(sparse, &vector, &result));
        pcoll_residual_settle(&residual, &result);
        pcoll_view_copy(&result.sum, s.got);
        ranks_assert_same(host, s.got, spec->n * sizeof *s.got, name);
        for (uint32_t i = 0; i < spec->n; i++)
            applied[i] += s.got[i];
    }
    const struct pcoll_sparse_view left = pcoll_residual_view(&residual);
    pcoll_view_copy(&left, s.own);
    ranks_sum(host, s.own, s.got, spec->n);
    ranks_sum(host, brought, s.expected, spec->n);
    for (uint32_t i = 0; i < spec->n; i++)
        cr_assert(s.got[i] + applied[i] == s.expected[i],
                  "%s: P=%d n=%u k=%u element %u: residuals %g + applied %g, brought %g", name,
                  s.ranks, spec->n, spec->k, i, (double)s.got[i], (double)applied[i],
                  (double)s.expected[i]);
    pcoll_host_meet(host);
    pcoll_sparse_destroy(sparse);
    pcoll_residual_fini(&residual);
    free(applied);
    free(brought);
    scratch_destroy(&s);
}

static void conserve_variants(struct pcoll_host *host, const struct sparse_row *row, uint32_t n)
{
    struct pcoll_sparse_spec spec = sparse_spec(row->kind, n, n / 10);
    conserve(host, &spec, row->name, true);
    spec.k = n / 3;
    spec.bucket = 1;
    conserve(host, &spec, row->name, false);
    if (row->kind == PCOLL_GAUSSIANK || row->kind == PCOLL_OKTOPK) {
        for (int a = 0; a < PCOLL_ADAPT_LAST; a++) {
            spec.adaptation = (enum pcoll_adaptation)a;
            conserve(host, &spec, row->name, false);
        }
    }
    if (row->kind == PCOLL_OKTOPK) {
        spec.balancing = false;
        conserve(host, &spec, "oktopk without balancing", true);
        spec.repartition = false;
        conserve(host, &spec, "oktopk without balancing and repartition", false);
    }
}

/* ---- all of it, for each number of ranks ------------------------------------------------------
 */

static void all_checks(void *argument, struct pcoll_host *host)
{
    (void)argument;
    const int ranks = pcoll_host_ranks(host);
    uint32_t sizes[6];
    const size_t sizes_n = sizes_of(ranks, sizes);
    for (const struct sparse_row *row = sparse_rows(); row->name; row++) {
        for (size_t i = 0; i < sizes_n; i++) {
            full_density(host, row, sizes[i], i % 2 == 0);
            full_density(host, row, sizes[i], i % 2 != 0);
            if (!is_exact(row->kind))
                continue;
            agreeing(host, row, sizes[i], sizes[i] / 2, 8);
            agreeing(host, row, sizes[i], 0, 8);
            agreeing(host, row, sizes[i], (sizes[i] + 2) / 3, 1); /* zeros only */
        }
        conserve_variants(host, row, 200);
        conserve_variants(host, row, (uint32_t)ranks - 1);
    }
}

static void some_checks(void *argument, struct pcoll_host *host)
{
    (void)argument;
    for (const struct sparse_row *row = sparse_rows(); row->name; row++) {
        const struct pcoll_sparse_spec spec = sparse_spec(row->kind, 80, 10);
        full_density(host, row, 40, true);
        conserve(host, &spec, row->name, true);
    }
}

Test(sparse, sums_and_conserves)
{
    static const int counts[] = {1, 2, 3, 5, 7, 8, 12, 16, 33};
    const size_t counts_n = getenv("PCS_QUICK") ? 4 : sizeof counts / sizeof *counts;
    for (size_t i = 0; i < counts_n; i++)
        ranks_run(counts[i], all_checks, NULL);
}

Test(sparse, sums_and_conserves_on_any_number_of_ranks)
{
    for (int ranks = 1; ranks <= 33; ranks++)
        ranks_run(ranks, some_checks, NULL);
    ranks_run(256, some_checks, NULL);
}

/* ---- times ------------------------------------------------------------------------------------
 */

/* Two ranks exchange halves twice, both ways at once; links carry 9741 bytes in a microsecond. */
static void halves(void *argument, struct pcoll_host *host)
{
    static const struct {
        uint32_t n;
        double round_us;
    } cases[] = {{4, 0.15 + 1 + 24 / 9741.0 + 0.2}, /* overhead, latency, message, overhead */
                 {20000, 4.25 + 40016 / 9741.0}};   /* handshake, message */
    float *values = calloc(20000, sizeof *values);
    (void)argument;
    for (int i = 0; i < 2; i++) {
        const struct pcoll_sparse_spec spec = sparse_spec(PCOLL_DENSE, cases[i].n, 1);
        const struct pcoll_sparse_view vector = pcoll_view_of_dense(values, cases[i].n);
        struct pcoll_sparse *sparse;
        struct pcoll_sparse_result result;
        sparse = pcoll_sparse_create(host, &spec);
        const double begin_s = pcoll_host_now(host);
        sparse_check(pcoll_sparse_call(sparse, &vector, &result));
        cr_assert(
            epsilon_eq(dbl, 1e6 * (pcoll_host_now(host) - begin_s), 2 * cases[i].round_us, 1e-9));
        pcoll_host_meet(host);
        pcoll_sparse_destroy(sparse);
    }
    free(values);
}

Test(sparse, rounds_take_the_time_of_one_message)
{
    ranks_run(2, halves, NULL);
}

/* ---- bad values -------------------------------------------------------------------------------
 */

static void bad_values(void *argument, struct pcoll_host *host)
{
    (void)argument;
    const float bad[] = {NAN, -NAN, INFINITY, -INFINITY};
    for (const struct sparse_row *row = sparse_rows(); row->name; row++) {
        const struct pcoll_sparse_spec spec = sparse_spec(row->kind, 10, 3);
        struct pcoll_sparse *sparse;
        struct pcoll_sparse_result result;
        sparse = pcoll_sparse_create(host, &spec);
        for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
            float values[10] = {1, 2, 3};
            values[9 - i] = bad[i];
            const struct pcoll_sparse_view vector = pcoll_view_of_dense(values, 10);
            cr_assert(eq(int, pcoll_sparse_call(sparse, &vector, &result), PCOLL_EVALUE));
        }
        /* Good on each rank, but not their sum. */
        const float large[10] = {2e38f};
        const struct pcoll_sparse_view vector = pcoll_view_of_dense(large, 10);
        cr_assert(eq(int, pcoll_sparse_call(sparse, &vector, &result), PCOLL_EVALUE), "%s",
                  row->name);
        pcoll_host_meet(host);
        pcoll_sparse_destroy(sparse);
    }
}

Test(sparse, refuses_what_is_no_number)
{
    ranks_run(3, bad_values, NULL);
}
