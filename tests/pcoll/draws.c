/*
 * Drawn ranks: distinct, alike on all instances, and every ordered choice equally likely.
 *
 * All P = 1..12 with all m = 1..P are tried. The chi-square tests run at a fixed seed, so they do
 * not flicker; over fresh seeds each raises a false alarm with probability 1e-6, the fewer than
 * 300 of them together with less than 3e-4.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include <string.h>

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_randist.h>

#include "sim/pcoll/draws.h"
#include "workloads/stream.h"

enum { RANKS_MAX = 12, ROUNDS = 6000 };

static const double alpha = 1e-6;

/* Probability of a greater chi-square than that of @p n equally likely counts. */
static double uniform_p_value(const int *counts, int n)
{
    double total = 0, chi_square = 0;

    for (int i = 0; i < n; i++)
        total += counts[i];
    for (int i = 0; i < n; i++)
        chi_square += (counts[i] - total / n) * (counts[i] - total / n) / (total / n);
    return gsl_cdf_chisq_Q(chi_square, n - 1);
}

Test(draws, are_distinct_ranks)
{
    for (int ranks = 1; ranks <= RANKS_MAX; ranks++) {
        for (int m = 1; m <= ranks; m++) {
            struct pcoll_draws *draws = pcoll_draws_create(1, ranks, m);
            for (uint32_t round = 0; round < 200; round++) {
                const int *drawn = pcoll_draws_ranks(draws, round);
                int seen[RANKS_MAX] = {0};
                for (int i = 0; i < m; i++) {
                    cr_assert(drawn[i] >= 0 && drawn[i] < ranks);
                    cr_assert(eq(int, seen[drawn[i]]++, 0));
                }
                for (int rank = 0; rank < ranks; rank++)
                    cr_assert(
                        eq(int, pcoll_draws_role(draws, round, rank).below_n > 0, seen[rank]));
            }
            pcoll_draws_destroy(draws);
        }
    }
}

/*
 * In the position of the draw that is first, and in the last, each rank equally often; and with
 * two ranks or more each ordered pair of the first two. Rounds are independent, so these
 * counts are multinomial.
 */
Test(draws, are_equally_likely_in_first_and_last_position_and_as_pairs)
{
    for (int ranks = 2; ranks <= RANKS_MAX; ranks++) {
        for (int m = 1; m <= ranks; m++) {
            int first[RANKS_MAX] = {0}, last[RANKS_MAX] = {0};
            int pairs[RANKS_MAX * (RANKS_MAX - 1)] = {0};
            struct pcoll_draws *draws = pcoll_draws_create(2, ranks, m);
            for (uint32_t round = 0; round < ROUNDS; round++) {
                const int *drawn = pcoll_draws_ranks(draws, round);
                first[drawn[0]]++;
                last[drawn[m - 1]]++;
                if (m > 1)
                    pairs[drawn[0] * (ranks - 1) + drawn[1] - (drawn[1] > drawn[0])]++;
            }
            pcoll_draws_destroy(draws);
            cr_assert(gt(dbl, uniform_p_value(first, ranks), alpha), "P %d, m %d", ranks, m);
            cr_assert(gt(dbl, uniform_p_value(last, ranks), alpha), "P %d, m %d", ranks, m);
            if (m > 1 && ranks > 2)
                cr_assert(gt(dbl, uniform_p_value(pairs, ranks * (ranks - 1)), alpha), "P %d, m %d",
                          ranks, m);
        }
    }
}

/* The ranks of one round exclude each other, so the counts vary less than independent ones: their
 * chi-square is (P - m) / (P - 1) of the usual one. */
Test(draws, draw_each_rank_equally_often)
{
    for (int ranks = 2; ranks <= RANKS_MAX; ranks++) {
        for (int m = 1; m < ranks; m++) {
            const double expected = (double)ROUNDS * m / ranks;
            double chi_square = 0;
            int counts[RANKS_MAX] = {0};
            struct pcoll_draws *draws = pcoll_draws_create(3, ranks, m);
            for (uint32_t round = 0; round < ROUNDS; round++) {
                const int *drawn = pcoll_draws_ranks(draws, round);
                for (int i = 0; i < m; i++)
                    counts[drawn[i]]++;
            }
            pcoll_draws_destroy(draws);
            for (int rank = 0; rank < ranks; rank++)
                chi_square += (counts[rank] - expected) * (counts[rank] - expected) / expected;
            chi_square *= (ranks - 1.0) / (ranks - m);
            cr_assert(gt(dbl, gsl_cdf_chisq_Q(chi_square, ranks - 1), alpha), "P %d, m %d", ranks,
                      m);
        }
    }
}

/* All 24 orders of 4 ranks of 4, and all 24 of 3 of 4. */
Test(draws, come_in_every_order_equally_often)
{
    for (int m = 3; m <= 4; m++) {
        int codes[256] = {0}, counts[24], n = 0;
        struct pcoll_draws *draws = pcoll_draws_create(4, 4, m);
        for (uint32_t round = 0; round < ROUNDS; round++) {
            const int *drawn = pcoll_draws_ranks(draws, round);
            codes[drawn[0] + 4 * drawn[1] + 16 * drawn[2] + (m > 3 ? 64 * drawn[3] : 0)]++;
        }
        pcoll_draws_destroy(draws);
        for (int code = 0; code < 256; code++) {
            if (codes[code] > 0)
                counts[n++] = codes[code];
            cr_assert(le(int, n, 24));
        }
        cr_assert(eq(int, n, 24));
        cr_assert(gt(dbl, uniform_p_value(counts, n), alpha), "m %d", m);
    }
}

Test(draws, are_alike_on_all_instances)
{
    for (int ranks = 1; ranks <= RANKS_MAX; ranks++) {
        for (int m = 1; m <= ranks; m++) {
            struct pcoll_draws *ours = pcoll_draws_create(5, ranks, m);
            struct pcoll_draws *theirs = pcoll_draws_create(5, ranks, m);
            for (uint32_t round = 0; round < 100; round++) {
                const int *a = pcoll_draws_ranks(ours, round),
                          *b = pcoll_draws_ranks(theirs, round);
                cr_assert(eq(int, memcmp(a, b, (size_t)m * sizeof(*a)), 0));
            }
            pcoll_draws_destroy(theirs);
            pcoll_draws_destroy(ours);
        }
    }
}

static int same_rounds(uint64_t seed, uint64_t other_seed)
{
    struct pcoll_draws *a = pcoll_draws_create(seed, 1000, 1);
    struct pcoll_draws *b = pcoll_draws_create(other_seed, 1000, 1);
    int same = 0;

    for (uint32_t round = 0; round < 100; round++) {
        same += *pcoll_draws_ranks(a, round) == *pcoll_draws_ranks(b, round);
    }
    pcoll_draws_destroy(b);
    pcoll_draws_destroy(a);
    return same;
}

Test(draws, depend_on_the_seed)
{
    cr_assert(eq(int, same_rounds(6, 6), 100));
    cr_assert(lt(int, same_rounds(6, 7), 5));
    cr_assert(lt(int, same_rounds(6, 6 + (1ULL << 32)), 5));
}

/* The numbers are those of GSL's functions on the stream that is kept for them: few and many. */
Test(draws, are_those_of_gsl)
{
    for (int m = 1; m <= RANKS_MAX; m += m == 1 ? 3 : 1) { /* m = 2 and 3 draw again */
        struct pcoll_draws *draws = pcoll_draws_create(8, RANKS_MAX, m);
        gsl_rng *rng = pcs_stream_create(8, PCS_PURPOSE_CANDIDATES, 0);
        int all[RANKS_MAX];
        for (int rank = 0; rank < RANKS_MAX; rank++)
            all[rank] = rank;
        for (uint32_t round = 0; round < 100; round++) {
            const int *drawn = pcoll_draws_ranks(draws, round);
            int expected[RANKS_MAX] = {0};
            if (m == 1) {
                expected[0] = (int)gsl_rng_uniform_int(rng, RANKS_MAX);
            } else {
                gsl_ran_choose(rng, expected, (size_t)m, all, RANKS_MAX, sizeof *all);
                gsl_ran_shuffle(rng, expected, (size_t)m, sizeof *all);
            }
            for (int i = 0; i < m; i++)
                cr_assert(eq(int, drawn[i], expected[i]));
        }
        gsl_rng_free(rng);
        pcoll_draws_destroy(draws);
    }
}

Test(draws, are_refused_when_there_are_none_or_too_many)
{
    cr_assert(eq(ptr, pcoll_draws_create(1, 4, 0), NULL));
    cr_assert(eq(ptr, pcoll_draws_create(1, 4, -1), NULL));
    cr_assert(eq(ptr, pcoll_draws_create(1, 4, 5), NULL));
    cr_assert(eq(ptr, pcoll_draws_create(1, 0, 0), NULL));
    pcoll_draws_destroy(NULL);
}
