/*
 * Ranks share the draws of random-k, and sharing changes none of them.
 */
#include <criterion/criterion.h>

#include "sim/scenario/scenario.h"
#include "workloads/distributions/subsets.h"

Test(random_k, shared_draws_equal_private_ones)
{
    struct pcs_subsets_cache *cache = pcs_subsets_cache_create();

    for (int k = 0; k <= 130; k += 26) {
        const struct pcs_subsets_key key = {7, PCS_PURPOSE_DELAY_COMMON, 0, 130, k};
        struct pcs_subsets *shared = pcs_subsets_open(cache, &key);
        struct pcs_subsets *again = pcs_subsets_open(cache, &key);
        struct pcs_subsets *own = pcs_subsets_open(NULL, &key);
        cr_expect(shared == again);
        for (uint32_t i = 0; i < 20; i++) {
            const uint32_t step = i * 7 % 20; /* Ranks ask for steps out of order. */
            int chosen = 0, different = 0;
            for (int rank = 0; rank < key.ranks; rank++) {
                const bool is_chosen = pcs_subsets_contains(shared, step, rank);
                chosen += is_chosen;
                different += is_chosen != pcs_subsets_contains(own, step, rank);
            }
            cr_expect(chosen == k && different == 0, "k = %d, step %u", k, step);
        }
        pcs_subsets_close(shared);
        pcs_subsets_close(again);
        pcs_subsets_close(own);
    }
    pcs_subsets_cache_destroy(cache);
}

Test(random_k, parsed_models_have_a_cache)
{
    struct pcs_delay_spec spec;
    struct pcs_error error;

    cr_assert(pcs_delay_spec_parse("{distribution: random-k, k: 2, value: 1s}", &spec, &error) ==
              0);
    cr_expect(spec.cache != NULL);
    pcs_delay_spec_fini(&spec);
}
