/*
 * Sparse allreduces of vectors of 2^32 - 1 elements, so that P n does not fit 32 bits: the same
 * entries on all ranks, conservation for each index, regions that stay balanced.
 */
#include <math.h>
#include <stdlib.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include "sim/pcoll/sparse/residual.h"
#include "tests/helpers/ranks.h"
#include "tests/helpers/sparse_ranks.h"

#define N UINT32_MAX
#define STORED 64u
#define K 16u
#define STEPS 6u

/* One entry in each of STORED equal parts of the space, every second one where all ranks have it,
   the last one at the very end. */
static size_t gradient_of(uint32_t rank, uint32_t step, struct pcoll_entry *entries)
{
    const uint32_t part = N / STORED;
    for (uint32_t i = 0; i < STORED; i++) {
        const uint32_t h = sparse_hash(rank + 1, step, i);
        const uint32_t place = i % 2 ? sparse_hash(0, 0, i) : h;
        entries[i].index = i == STORED - 1 ? N - 1 : part * i + place % part;
        entries[i].value = (float)(h % 63) - 31.5f; /* never 0; sums are exact */
    }
    return STORED;
}

/* Sums by index, in no order. */
struct sums {
    struct pcoll_entry *at;
    size_t n;
};

static void add(struct sums *sums, const struct pcoll_entry *entries, size_t n, float factor)
{
    for (size_t i = 0; i < n; i++) {
        size_t j = 0;
        while (j < sums->n && sums->at[j].index != entries[i].index)
            j++;
        if (j == sums->n)
            sums->at[sums->n++] = (struct pcoll_entry){entries[i].index, 0};
        sums->at[j].value += factor * entries[i].value;
    }
}

static void assert_same_everywhere(struct pcoll_host *host, const struct pcoll_sparse_view *sum,
                                   const char *name)
{
    ranks_assert_same(host, &sum->stored, sizeof sum->stored, name);
    ranks_assert_same(host, sum->entries, sum->stored * sizeof *sum->entries, name);
}

/* Positions are spread evenly: no region has more than thrice the mean. */
static void assert_balanced(struct pcoll_host *host, const struct pcoll_sparse_result *result)
{
    const int ranks = pcoll_host_ranks(host);
    const void *const *results = ranks_show(host, result);
    size_t most = 0, all = 0;
    for (int r = 0; r < ranks; r++) {
        const size_t region = ((const struct pcoll_sparse_result *)results[r])->region;
        most = region > most ? region : most;
        all += region;
    }
    cr_assert(most * (size_t)ranks <= 3 * all, "P=%d: a region has %zu of %zu entries", ranks, most,
              all);
    pcoll_host_meet(host);
}

/* Everybody adds up everybody's residual, with the opposite sign. */
static void add_residuals(struct pcoll_host *host, struct sums *sums,
                          const struct pcoll_residual *residual)
{
    const struct pcoll_sparse_view left = pcoll_residual_view(residual);
    const void *const *all = ranks_show(host, &left);
    for (int r = 0; r < pcoll_host_ranks(host); r++) {
        const struct pcoll_sparse_view *theirs = all[r];
        add(sums, theirs->entries, theirs->stored, -1);
    }
    pcoll_host_meet(host);
}

static void conserve(struct pcoll_host *host, const struct sparse_row *row)
{
    const int rank = pcoll_host_rank(host), ranks = pcoll_host_ranks(host);
    const struct pcoll_sparse_spec spec = sparse_spec(row->kind, N, K);
    struct pcoll_residual residual;
    struct pcoll_sparse *sparse;
    struct pcoll_sparse_result result;
    struct pcoll_entry own[STORED];
    struct sums sums = {calloc((size_t)ranks * STEPS * STORED, sizeof *sums.at), 0};
    pcoll_residual_init(&residual, host, N, PCOLL_RESIDUAL_ADAPTIVE);
    sparse = pcoll_sparse_create(host, &spec);
    for (uint32_t step = 0; step < STEPS; step++) {
        for (uint32_t r = 0; r < (uint32_t)ranks; r++)
            add(&sums, own, gradient_of(r, step, own), 1);
        const size_t n = gradient_of((uint32_t)rank, step, own);
        const struct pcoll_sparse_view gradient = pcoll_view_of_entries(own, n, N);
        pcoll_residual_add(&residual, 1, &gradient);
        const struct pcoll_sparse_view vector = pcoll_residual_view(&residual);
        sparse_check(pcoll_sparse_call(sparse, &vector, &result));
        pcoll_residual_settle(&residual, &result);
        cr_assert(result.sum.dense == NULL && result.sum.stored > 0, "%s", row->name);
        assert_same_everywhere(host, &result.sum, row->name);
        if (row->kind == PCOLL_OKTOPK || row->kind == PCOLL_TOPKDSA)
            assert_balanced(host, &result);
        add(&sums, result.sum.entries, result.sum.stored, -1);
    }
    add_residuals(host, &sums, &residual);
    for (size_t i = 0; i < sums.n; i++)
        cr_assert(sums.at[i].value == 0, "%s: P=%d element %u: %g lost", row->name, ranks,
                  (unsigned)sums.at[i].index, (double)sums.at[i].value);
    pcoll_sparse_destroy(sparse);
    pcoll_residual_fini(&residual);
    free(sums.at);
}

static void all_kinds(void *argument, struct pcoll_host *host)
{
    (void)argument;
    for (const struct sparse_row *row = sparse_rows(); row->name; row++) {
        if (row->kind != PCOLL_DENSE) /* it allocates all elements */
            conserve(host, row);
    }
}

Test(sparse_indices, long_vectors)
{
    for (int ranks = 1; ranks <= 17; ranks++)
        ranks_run(ranks, all_kinds, NULL);
}
