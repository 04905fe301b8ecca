/*
 * A residual that is long enough for the block copies and the sample of a packed vector holds and
 * selects what a plain array does. A second variant of this test is built without AVX2.
 */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include <criterion/criterion.h>

#include "sim/pcoll/sparse/residual.h"
#include "sim/pcoll/sparse/select.h"
#include "tests/helpers/sparse_ranks.h"

constexpr uint32_t N_MAX = 20'000;

void pcoll_host_abort(struct pcoll_host *, const char *why)
{
    cr_log_error("%s", why);
    abort();
}

struct trial {
    uint32_t seed, n;
    struct pcoll_residual residual;
    float expected[N_MAX], got[N_MAX];
    struct pcoll_entry entries[N_MAX], others[N_MAX];
};

/* Every third seed leaves long stretches empty, and crowds the others. */
static size_t add_gradient(struct trial *t, uint32_t step)
{
    size_t n = 0;
    for (uint32_t i = 0; i < t->n; i++) {
        const uint32_t hash = sparse_hash(t->seed, step, i);
        const uint32_t rarity = t->seed % 3 ? 5 + t->seed : i / 1500 % 4 ? 4000 : 3;
        if (hash % rarity == 0) {
            t->entries[n] = (struct pcoll_entry){i, (float)(hash >> 22) - 512};
            t->expected[i] += t->entries[n++].value;
        }
    }
    const struct pcoll_sparse_view gradient = pcoll_view_of_entries(t->entries, n, t->n);
    pcoll_residual_add(&t->residual, 1, &gradient);
    return n;
}

static bool have_same_bits(const void *a, const void *b, size_t bytes)
{
    return memcmp(a, b, bytes) == 0;
}

static bool select_and_settle(struct trial *t, size_t k)
{
    const struct pcoll_sparse_view view = pcoll_residual_view(&t->residual);
    const struct pcoll_sparse_view plain = pcoll_view_of_dense(t->expected, t->n);
    float threshold, expected_threshold;
    const size_t n = pcoll_select_top(&view, k, t->entries, &threshold);

    pcoll_view_copy(&view, t->got);
    const bool is_same = have_same_bits(t->got, t->expected, t->n * sizeof *t->got) &&
                         pcoll_select_top(&plain, k, t->others, &expected_threshold) == n &&
                         threshold == expected_threshold &&
                         have_same_bits(t->entries, t->others, n * sizeof *t->entries);
    for (size_t i = 0; i < n; i++)
        t->expected[t->entries[i].index] = 0;
    pcoll_residual_settle(&t->residual, &(struct pcoll_sparse_result){
                                            .reached = pcoll_view_of_entries(t->entries, n, t->n)});
    return is_same;
}

Test(packed, agrees_with_a_plain_array)
{
    struct trial *t = malloc(sizeof *t);
    int packed_steps = 0, dense_ends = 0, unpacked = 0;

    cr_assert_not_null(t);
    for (uint32_t seed = 0; seed < 40; seed++) {
        *t = (struct trial){.seed = seed, .n = N_MAX - 32 - 16 * (seed % 4) - seed / 20};
        pcoll_residual_init(&t->residual, nullptr, t->n, PCOLL_RESIDUAL_ADAPTIVE);
        for (uint32_t step = 0; step < 24; step++) {
            const size_t stored = t->residual.packed.stored;
            const size_t added = add_gradient(t, step);
            packed_steps += t->residual.packed.values != nullptr;
            unpacked += !t->residual.dense && t->residual.packed.stored < stored;
            if (!select_and_settle(t, added * (1 + seed % 5) / 6))
                cr_assert_fail("seed %u, step %u", seed, step);
        }
        dense_ends += t->residual.dense != nullptr;
        pcoll_residual_fini(&t->residual);
    }
    free(t);
    cr_assert(packed_steps > 400 && dense_ends > 2 && unpacked > 2, "%d, %d, %d", packed_steps,
              dense_ends, unpacked);
}

Test(packed, notices_an_overflow)
{
    const struct pcoll_entry entry = {70, 3e38f};
    struct pcoll_packed packed;

    pcoll_packed_init(&packed, nullptr, 100);
    cr_assert(pcoll_packed_add(&packed, nullptr, 1, &entry, 1));
    cr_assert_not(pcoll_packed_add(&packed, nullptr, 1, &entry, 1));
    pcoll_packed_fini(&packed);
}

/* The lists cross the windows in which they are added, up to the last possible index. */
Test(packed, lists_add_up_over_any_distance)
{
    constexpr uint32_t LISTS = 7;
    constexpr uint32_t PLACES = 300;

    for (uint32_t stride = 1; stride < UINT32_MAX / PLACES; stride = 3 * stride + 1) {
        struct pcoll_entries lists = {}, work = {};
        uint32_t sizes[LISTS] = {};
        float sums[PLACES] = {};
        size_t wrong = 0, next = 0;

        pcoll_room(nullptr, &lists, (size_t)LISTS * PLACES);
        for (uint32_t i = 0; i < LISTS * PLACES; i++) {
            if (sparse_hash(stride, 0, i) % 5 > 0)
                continue;
            const uint32_t index = UINT32_MAX - 1 - (PLACES - 1 - i % PLACES) * stride;
            lists.at[lists.n++] = (struct pcoll_entry){index, (float)i + 1};
            sums[i % PLACES] += (float)i + 1;
            sizes[i / PLACES]++;
        }
        pcoll_entries_sum(nullptr, &lists, sizes, LISTS, &work);
        for (uint32_t i = 0; i < PLACES; i++) {
            if (sums[i] == 0)
                continue;
            wrong += next == lists.n || lists.at[next].value != sums[i] ||
                     lists.at[next++].index != UINT32_MAX - 1 - (PLACES - 1 - i) * stride;
        }
        cr_assert(wrong == 0 && next == lists.n, "stride %u", stride);
        free(lists.at);
        free(work.at);
    }
}
