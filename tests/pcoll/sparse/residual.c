/*
 * All forms of a residual hold the same values and give the same selections, bit for bit.
 */
#include "sim/pcoll/sparse/residual.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include <criterion/criterion.h>

#include "sim/pcoll/sparse/select.h"
#include "tests/helpers/sparse_ranks.h"

#define N 200
#define FORMS (PCOLL_RESIDUAL_DENSE + 1)

/* A residual needs its host only to report a failed allocation. */
void pcoll_host_abort(struct pcoll_host *, const char *why)
{
    cr_log_error("%s", why);
    abort();
}

/* What can be observed of a step. The struct has no padding. */
struct observation {
    float values[N], threshold;
    struct pcoll_entry top[N], reaching[N];
    uint32_t count;
};

/* The few distinct values tie and cancel, and include zeros of both signs. Depending on the seed,
   their sums are exact, rounded or denormal. */
static struct pcoll_sparse_view draw(uint32_t seed, uint32_t step, uint32_t n,
                                     struct pcoll_entry *entries)
{
    const float units[] = {1, 0.1f, 1e-44f};
    size_t stored = 0;
    for (uint32_t i = 0; i < n; i++) {
        const uint32_t hash = sparse_hash(seed, step, i);
        const float size = (float)(hash >> 8 & 3) * units[seed % 3];
        if (hash % (1 + seed % 29) == 0)
            entries[stored++] = (struct pcoll_entry){i, hash >> 16 & 1 ? size : -size};
    }
    return pcoll_view_of_entries(entries, stored, n);
}

static void take_step(struct pcoll_residual *residual, uint32_t seed, uint32_t step,
                      struct observation *seen)
{
    const uint32_t n = residual->n, hash = sparse_hash(seed, step, N);
    struct pcoll_entry entries[N];
    const struct pcoll_sparse_view gradient = draw(seed, 2 * step, n, entries);
    pcoll_residual_add(residual, 1, &gradient);
    const struct pcoll_sparse_view view = pcoll_residual_view(residual);
    pcoll_view_copy(&view, seen->values);
    const size_t top_n = pcoll_select_top(&view, hash % 8, seen->top, &seen->threshold);
    /* The list is full after each entry, so the selection is interrupted everywhere. */
    struct pcoll_entries reaching = {.at = seen->reaching};
    for (size_t next = 0; next < view.stored; reaching.capacity++)
        next = pcoll_select_reaching(&view, seen->threshold, next, &reaching);
    if (reaching.n != pcoll_select_count(&view, seen->threshold) || !view.is_known_finite)
        cr_assert_fail("seed %u, step %u: the selection or the view is wrong", seed, step);
    seen->count = (uint32_t)pcoll_select_count(&view, 0);
    if (!view.dense && view.stored != seen->count)
        cr_assert_fail("seed %u, step %u: the list holds a zero", seed, step);
    /* The kind dense takes the whole residual, and gtopk returns entries to it. */
    struct pcoll_sparse_result result = {
        .reached = hash % 17 ? pcoll_view_of_entries(seen->top, top_n, n) : view};
    if (hash % 3 == 0)
        result.returned = draw(seed, 2 * step + 1, n, entries);
    pcoll_residual_settle(residual, &result);
}

static bool has_same_bits(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(struct observation)) == 0;
}

Test(residual, all_forms_agree)
{
    const uint32_t seeds = 3 * N;
    uint32_t changed = 0;
    for (uint32_t seed = 0; seed < seeds; seed++) {
        struct pcoll_residual residuals[FORMS];
        for (int form = 0; form < FORMS; form++)
            pcoll_residual_init(&residuals[form], NULL, seed % N, (enum pcoll_residual_form)form);
        for (uint32_t step = 0; step < 20; step++) {
            struct observation seen[FORMS] = {};
            for (int form = 0; form < FORMS; form++) {
                take_step(&residuals[form], seed, step, &seen[form]);
                if (!has_same_bits(&seen[form], &seen[0]))
                    cr_assert_fail("seed %u, step %u: form %d differs from the list", seed, step,
                                   form);
            }
        }
        cr_assert_null(residuals[PCOLL_RESIDUAL_LIST].dense);
        changed += residuals[PCOLL_RESIDUAL_ADAPTIVE].dense != NULL;
        for (int form = 0; form < FORMS; form++)
            pcoll_residual_fini(&residuals[form]);
    }
    cr_assert(changed > seeds / 10 && changed < seeds * 9 / 10, "%u became vectors", changed);
}

Test(residual, infinity_and_nan_are_found_in_every_form)
{
    const struct pcoll_entry entries[] = {{0, INFINITY}, {1, -INFINITY}, {1, NAN}};
    for (int i = 0; i < 3 * FORMS; i++) {
        const struct pcoll_sparse_view gradient = pcoll_view_of_entries(&entries[i % 3], 1, 2);
        struct pcoll_residual residual;
        pcoll_residual_init(&residual, NULL, 2, (enum pcoll_residual_form)(i / 3));
        for (int step = 0; step < 2; step++) {
            pcoll_residual_add(&residual, 1, &gradient);
            const struct pcoll_sparse_view view = pcoll_residual_view(&residual);
            cr_assert_not(pcoll_select_is_finite(&view), "case %d, step %d", i, step);
        }
        pcoll_residual_fini(&residual);
    }
}

Test(residual, a_sum_of_finite_values_can_overflow)
{
    const struct pcoll_entry entry = {1, 3e38f};
    const struct pcoll_sparse_view gradient = pcoll_view_of_entries(&entry, 1, 2);
    for (int form = 0; form < FORMS; form++) {
        struct pcoll_residual residual;
        pcoll_residual_init(&residual, NULL, 2, (enum pcoll_residual_form)form);
        for (int step = 0; step < 2; step++) {
            pcoll_residual_add(&residual, 1, &gradient);
            const struct pcoll_sparse_view view = pcoll_residual_view(&residual);
            cr_assert(pcoll_select_is_finite(&view) == (step == 0), "form %d", form);
        }
        pcoll_residual_fini(&residual);
    }
}
