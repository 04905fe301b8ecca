/*
 * Selection against sorting, thresholds against counting, sums of lists against dense sums.
 */
#include "sim/pcoll/sparse/select.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include "sim/pcoll/net/host.h"
#include "tests/helpers/sparse_ranks.h"

#define N 500

void pcoll_host_abort(struct pcoll_host *, const char *)
{
    abort();
}

/* Magnitudes of many orders, denormal ones too, with ties and zeros. */
static void fill(float *values, uint32_t seed)
{
    for (uint32_t i = 0; i < N; i++) {
        const uint32_t h = sparse_hash(seed, 1, i);
        const float size = ldexpf((float)(h % 7), (int)(h >> 8 & 255) * (seed % 3) / 2 - 140);
        values[i] = h >> 16 & 1 ? size : -size;
    }
}

static int by_index(const void *a, const void *b)
{
    const struct pcoll_entry *x = a, *y = b;
    return x->index > y->index ? 1 : -1;
}

Test(select, top_is_that_of_sorting)
{
    float values[N];
    struct pcoll_entry sorted[N], got[N];
    for (uint32_t seed = 0; seed < 12; seed++) {
        fill(values, seed);
        const struct pcoll_sparse_view view = pcoll_view_of_dense(values, N);
        for (size_t k = 0; k <= N; k += k < 10 ? 1 : 49) {
            size_t n = sparse_entries_of(values, N, sorted);
            qsort(sorted, n, sizeof *sorted, sparse_by_magnitude);
            n = n < k ? n : k;
            const float kth = n == k && k ? fabsf(sorted[k - 1].value) : 0;
            qsort(sorted, n, sizeof *sorted, by_index);
            float threshold;
            cr_assert(eq(sz, pcoll_select_top(&view, k, got, &threshold), n), "seed %u k=%zu", seed,
                      k);
            cr_assert(n == 0 || memcmp(got, sorted, n * sizeof *sorted) == 0, "seed %u k=%zu", seed,
                      k);
            if (k)
                cr_assert(eq(flt, threshold, kth), "seed %u k=%zu", seed, k);
            else
                cr_assert(isinf(threshold));
        }
    }
}

#define LONG_N 20011

/* A period that equals the stride of the sample shows it only the largest or the smallest values.
 */
static void fill_long(float *values, uint32_t seed)
{
    for (uint32_t i = 0; i < LONG_N; i++) {
        const uint32_t h = sparse_hash(seed, 2, i);
        const float size = (float)(h >> 8) / (seed % 5 == 4 ? 1 : 0x1p18F);
        const float sampled[] = {size, 100 + size, size / 100, 0, floorf(size / 0x1p20F)};
        values[i] =
            (h & 1 ? 1.0F : -1.0F) * (i % 16 == 0 || seed % 5 == 4 ? sampled[seed % 5] : size);
    }
}

Test(select, top_of_a_long_vector_is_that_of_sorting)
{
    static float values[LONG_N];
    static struct pcoll_entry list[LONG_N], sorted[LONG_N], got[LONG_N];

    for (uint32_t seed = 0; seed < 10; seed++) {
        fill_long(values, seed);
        const size_t n = sparse_entries_of(values, LONG_N, list);
        const struct pcoll_sparse_view views[] = {pcoll_view_of_dense(values, LONG_N),
                                                  pcoll_view_of_entries(list, n, LONG_N)};
        qsort(memcpy(sorted, list, n * sizeof *list), n, sizeof *list, sparse_by_magnitude);
        for (size_t k = 1; k < n; k *= 3) {
            const float kth = fabsf(sorted[k - 1].value);
            qsort(sorted, k, sizeof *sorted, by_index);
            for (int form = 0; form < 2; form++) {
                float threshold;
                cr_assert(pcoll_select_top(&views[form], k, got, &threshold) == k &&
                              threshold == kth &&
                              memcmp((char *)got, (char *)sorted, k * sizeof *got) == 0,
                          "seed %u, k = %zu, form %d", seed, k, form);
            }
        }
    }
}

Test(select, gaussian_threshold_of_a_long_vector_has_all_elements)
{
    static float values[LONG_N];
    const struct pcoll_sparse_view view = pcoll_view_of_dense(values, LONG_N);

    for (int i = 0; i < LONG_N; i++)
        values[i] = (float)i;
    const double expected = (LONG_N - 1) / 2.0 + 2.575829 * sqrt((pow(LONG_N, 2) - 1) / 12);
    cr_assert(fabs((double)pcoll_select_gaussian(&view, 0.01) - expected) < 0.01);
}

Test(select, zeros_reach_no_threshold)
{
    const float values[] = {0, -0.0f, 1e-45f, -2, 3};
    const struct pcoll_sparse_view view = pcoll_view_of_dense(values, 5);
    cr_assert(eq(sz, pcoll_select_count(&view, 0), 3));
    cr_assert(eq(sz, pcoll_select_count(&view, 2), 2));
    cr_assert(eq(sz, pcoll_select_count(&view, INFINITY), 0));
}

/* z of a standard normal: 2.575829 for 1 %, two-sided (any table). Mean 3, standard deviation 2. */
Test(select, gaussian_threshold_is_that_of_tables)
{
    const float values[] = {1, 5, 1, 5};
    const struct pcoll_sparse_view view = pcoll_view_of_dense(values, 4);
    const double threshold = (double)pcoll_select_gaussian(&view, 0.01);
    cr_assert(fabs(threshold - (3 + 2 * 2.575829)) < 1e-5, "%g", threshold);
    /* Entries: the same vector with zeros left out. Mean 1, variance (16 + 3) / 4 - ... = 3. */
    const struct pcoll_entry entry = {2, 4};
    const struct pcoll_sparse_view sparse = pcoll_view_of_entries(&entry, 1, 4);
    const double other = (double)pcoll_select_gaussian(&sparse, 0.01);
    cr_assert(fabs(other - (1 + sqrt(3) * 2.575829)) < 1e-5, "%g", other);
}

Test(entries, sum_as_dense_vectors_do)
{
    static struct pcoll_entry memory[2][40 * 64];
    for (uint32_t lists_n = 1; lists_n < 40; lists_n++) {
        struct pcoll_entries lists = {.at = memory[0]}, work = {memory[1], 0, 40 * 64};
        float expected[64] = {0}, got[64];
        uint32_t sizes[40];
        for (uint32_t l = 0; l < lists_n; l++) {
            const size_t first = lists.n;
            for (uint32_t i = 0; i < 64; i++) {
                const uint32_t h = sparse_hash(lists_n, l, i);
                if (h % 3)
                    continue;
                lists.at[lists.n++] = (struct pcoll_entry){i, (float)(h >> 8 & 255)};
                expected[i] += (float)(h >> 8 & 255);
            }
            sizes[l] = (uint32_t)(lists.n - first);
        }
        pcoll_entries_sum(NULL, &lists, sizes, (int)lists_n, &work);
        for (size_t i = 1; i < lists.n; i++)
            cr_assert(lt(u32, lists.at[i - 1].index, lists.at[i].index));
        const struct pcoll_sparse_view view = pcoll_view_of_entries(lists.at, lists.n, 64);
        pcoll_view_copy(&view, got);
        cr_assert(memcmp(got, expected, sizeof got) == 0, "%u lists", lists_n);
    }
}
