/*
 * Delay models with memory, with draws common to all ranks, from files, and made of others.
 *
 * Statistical tests run at fixed seeds, so they do not flicker. Over fresh seeds a chi-square or
 * Kolmogorov-Smirnov test raises a false alarm with probability 1e-4, a bound of 3 standard errors
 * with 2.7e-3; there are 19 of the first and 5 of the second kind, so the set does with less than
 * 1.6 percent.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_sort_double.h>

#include "workloads/distribution.h"
#include "workloads/table.h"

enum { DRAWS = 20000, RANKS = 8 };

static const double false_alarm = 1e-4;

static struct pcs_delay_spec spec_of(const struct pcs_distribution *distribution, double a,
                                     double b, double c)
{
    return (struct pcs_delay_spec){.distribution = distribution, .parameters = {a, b, c}};
}

static struct pcs_delay *sampler(const struct pcs_delay_spec *spec, uint64_t seed, int rank,
                                 int ranks)
{
    struct pcs_delay *delay = pcs_delay_create(spec, seed, PCS_PURPOSE_DELAY, rank, ranks);

    cr_assert(ne(ptr, delay, NULL));
    return delay;
}

static void draw(double *sample, const struct pcs_delay_spec *spec, uint64_t seed, int n)
{
    struct pcs_delay *delay = sampler(spec, seed, 0, RANKS);

    for (int i = 0; i < n; i++)
        sample[i] = pcs_delay_next(delay, 0, 0);
    pcs_delay_destroy(delay);
}

/* Sum of (seen - expected)^2 / expected against its quantile, which it exceeds by chance only. */
static void assert_chi_square(const double *seen, const double *expected, int n, const char *what)
{
    double sum = 0;

    for (int i = 0; i < n; i++) {
        cr_assert(ge(dbl, expected[i], 5), "%s: cell %d is too small for the test", what, i);
        sum += (seen[i] - expected[i]) * (seen[i] - expected[i]) / expected[i];
    }
    cr_assert(lt(dbl, sum, gsl_cdf_chisq_Qinv(false_alarm, n - 1)), "%s: chi-square %g of %d cells",
              what, sum, n);
}

/* ---- discrete ----------------------------------------------------------------------------------
 */

static void assert_two_points(const struct pcs_delay_spec *spec, double value, double p,
                              const char *what)
{
    static double sample[DRAWS];
    double seen[2] = {0, 0};
    const double expected[2] = {DRAWS * (1 - p), DRAWS * p};

    draw(sample, spec, 1, DRAWS);
    for (int i = 0; i < DRAWS; i++) {
        cr_assert(sample[i] == 0 || sample[i] == value, "%s draws %g", what, sample[i]);
        seen[sample[i] > 0]++;
    }
    assert_chi_square(seen, expected, 2, what);
}

Test(discrete, bernoulli_has_its_probability)
{
    const struct pcs_delay_spec spec = spec_of(&pcs_bernoulli, 0.1, 0.3, 0);

    assert_two_points(&spec, 0.3, 0.1, "bernoulli");
}

Test(discrete, random_k_has_its_share_at_a_rank)
{
    const struct pcs_delay_spec few = spec_of(&pcs_random_k, 2, 0.3, 0);
    const struct pcs_delay_spec many = spec_of(&pcs_random_k, 7, 0.3, 0);

    assert_two_points(&few, 0.3, 2.0 / RANKS, "2 of 8");
    assert_two_points(&many, 0.3, 7.0 / RANKS, "7 of 8");
}

/* The ranks that are slow in a step, as bits. */
static unsigned slow_ranks(struct pcs_delay **delays)
{
    unsigned slow = 0;

    for (int rank = 0; rank < RANKS; rank++)
        slow |= (unsigned)(pcs_delay_next(delays[rank], 0, 0) > 0) << rank;
    return slow;
}

/* All subsets of k are equally likely, and every step has exactly k slow ranks. */
Test(discrete, random_k_draws_every_subset)
{
    for (int k = 0; k <= RANKS; k++) {
        const struct pcs_delay_spec spec = spec_of(&pcs_random_k, k, 1, 0);
        struct pcs_delay *delays[RANKS];
        double seen[1 << RANKS] = {0}, cells[70], expected[70];
        int n = 0;
        for (int rank = 0; rank < RANKS; rank++)
            delays[rank] = sampler(&spec, 5, rank, RANKS);
        for (int step = 0; step < DRAWS; step++) {
            const unsigned slow = slow_ranks(delays);
            cr_assert(eq(int, __builtin_popcount(slow), k));
            seen[slow]++;
        }
        for (unsigned i = 0; i < 1 << RANKS; i++) {
            if (__builtin_popcount(i) == k)
                cells[n++] = seen[i];
        }
        for (int i = 0; i < n; i++)
            expected[i] = (double)DRAWS / n;
        if (n > 1)
            assert_chi_square(cells, expected, n, "subsets");
        for (int rank = 0; rank < RANKS; rank++)
            pcs_delay_destroy(delays[rank]);
    }
}

/* Two of them in a sum are drawn apart: 4 of 64 pairs of chosen ranks fall together for k = 2. */
Test(discrete, random_k_twice_is_drawn_twice)
{
    struct pcs_delay_spec terms[] = {spec_of(&pcs_random_k, 2, 1, 0),
                                     spec_of(&pcs_random_k, 2, 2, 0)};
    const struct pcs_delay_spec spec = {.distribution = &pcs_sum, .of = terms, .of_n = 2};
    static double sample[DRAWS];
    double seen[4] = {0};
    const double expected[4] = {DRAWS * 9.0 / 16, DRAWS * 3.0 / 16, DRAWS * 3.0 / 16,
                                DRAWS * 1.0 / 16};

    draw(sample, &spec, 3, DRAWS);
    for (int i = 0; i < DRAWS; i++)
        seen[(int)sample[i]]++;
    assert_chi_square(seen, expected, 4, "sums of two");
}

Test(discrete, shifted_hands_amounts_round)
{
    double amounts[] = {1, 2, 3, 4};
    const struct pcs_delay_spec spec = {
        .distribution = &pcs_shifted, .amounts = amounts, .amounts_n = 4};

    for (int rank = 0; rank < 4; rank++) {
        struct pcs_delay *delay = sampler(&spec, 1, rank, 4);
        for (int step = 0; step < 9; step++)
            cr_assert(eq(dbl, pcs_delay_next(delay, 0, 0), 1 + (rank - step + 12) % 4),
                      "rank %d step %d", rank, step);
        pcs_delay_destroy(delay);
    }
}

Test(discrete, slow_rank_is_one_rank)
{
    const struct pcs_delay_spec spec = spec_of(&pcs_slow_rank, 3, 0.5, 0);

    for (int rank = 0; rank < RANKS; rank++) {
        struct pcs_delay *delay = sampler(&spec, 1, rank, RANKS);
        cr_assert(eq(dbl, pcs_delay_next(delay, 0, 0), rank == 3 ? 0.5 : 0));
        pcs_delay_destroy(delay);
    }
}

/* ---- with memory -------------------------------------------------------------------------------
 */

/* Slow and fast stretches are geometric; the first, which may have begun before, is not counted. */
Test(markov, stretches_are_geometric)
{
    enum { CELLS = 8, STEPS = 200000 };
    const double enter = 0.2, leave = 0.4;
    const struct pcs_delay_spec spec = spec_of(&pcs_markov, enter, leave, 1);
    struct pcs_delay *delay = sampler(&spec, 11, 0, RANKS);
    double seen[2][CELLS] = {{0}}, n[2] = {0};
    int length = 0, stretches = 0;
    bool is_slow = pcs_delay_next(delay, 0, 0) > 0;

    for (int step = 0; step < STEPS; step++) {
        const bool is_next = pcs_delay_next(delay, 0, 0) > 0;
        length++;
        if (is_next == is_slow)
            continue;
        if (stretches++ > 0) {
            seen[is_slow][length < CELLS ? length - 1 : CELLS - 1]++;
            n[is_slow]++;
        }
        is_slow = is_next;
        length = 0;
    }
    for (int slow = 0; slow < 2; slow++) {
        const double end = slow ? leave : enter;
        double expected[CELLS];
        for (int i = 0; i < CELLS; i++)
            expected[i] = n[slow] * pow(1 - end, i) * (i < CELLS - 1 ? end : 1);
        assert_chi_square(seen[slow], expected, CELLS, slow ? "slow" : "fast");
    }
    pcs_delay_destroy(delay);
}

static double sample_mean(const struct pcs_delay_spec *spec, uint64_t seed, int steps,
                          double work_s)
{
    struct pcs_delay *delay = sampler(spec, seed, 0, RANKS);
    double clock = 0, sum = 0;

    for (int step = 0; step < steps; step++) {
        const double seconds = pcs_delay_next(delay, clock, work_s);
        clock += work_s + seconds;
        sum += seconds;
    }
    pcs_delay_destroy(delay);
    return sum / steps;
}

/* Means over seeds and their spread are what the formulas say, also where steps are far from
 * independent: the sum of squares of 400 means in standard errors is chi-square. */
static void assert_mean(const struct pcs_delay_spec *spec, int steps, double work_s, double mean,
                        double error, bool is_normal, const char *what)
{
    enum { SEEDS = 400 };
    double sum = 0, squares = 0;

    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const double away = (sample_mean(spec, seed, steps, work_s) - mean) / error;
        sum += away;
        squares += away * away;
    }
    cr_assert(lt(dbl, fabs(sum) / sqrt(SEEDS), 3), "%s: mean off by %g errors", what,
              sum / sqrt(SEEDS));
    if (is_normal)
        cr_assert(lt(dbl, fabs(squares - SEEDS) / sqrt(2 * SEEDS), 3), "%s: %g", what, squares);
    else /* two values: the squares have less spread than that */
        cr_assert(epsilon_eq(dbl, squares / SEEDS, 1, 0.2), "%s: %g", what, squares);
}

/* Two steps k apart are correlated with r^k. */
static void assert_markov_mean(double enter, double leave, int steps, const char *what)
{
    const struct pcs_delay_spec spec = spec_of(&pcs_markov, enter, leave, 1);
    const double share = enter / (enter + leave), r = 1 - enter - leave;
    const double pairs = r * (steps * (1 - r) - (1 - pow(r, steps))) / ((1 - r) * (1 - r));
    const double variance = share * (1 - share) * (steps + 2 * pairs) / steps / steps;

    assert_mean(&spec, steps, 0, share, sqrt(variance), true, what);
}

Test(markov, mean_knows_of_correlation)
{
    const struct pcs_delay_spec independent = spec_of(&pcs_markov, 0.25, 0.75, 2);

    assert_markov_mean(0.01, 0.02, 5000, "sticky");
    assert_markov_mean(0.9, 0.8, 1000, "jumpy");
    assert_two_points(&independent, 2, 0.25, "markov without memory");
}

Test(noise, meets_what_the_clock_says)
{
    struct pcs_delay_spec spec = spec_of(&pcs_noise, 10, 2, 5); /* busy in 5..7, 15..17, ... */
    struct pcs_delay *delay = sampler(&spec, 1, 0, RANKS);

    cr_assert(eq(dbl, pcs_delay_next(delay, 0, 5), 0)); /* done when it begins */
    cr_assert(eq(dbl, pcs_delay_next(delay, 0, 6), 2));
    cr_assert(eq(dbl, pcs_delay_next(delay, 0, 13), 2)); /* work goes on in 7..15 */
    cr_assert(eq(dbl, pcs_delay_next(delay, 0, 14), 4));
    cr_assert(eq(dbl, pcs_delay_next(delay, 16, 1), 1)); /* starts in an interruption */
    cr_assert(eq(dbl, pcs_delay_next(delay, 16, 9), 3));
    cr_assert(eq(dbl, pcs_delay_next(delay, 17, 0), 0));
    cr_assert(eq(dbl, pcs_delay_next(delay, 26, 0), 1));
    pcs_delay_destroy(delay);
}

/* n steps without pauses meet one of two neighbouring numbers of interruptions. */
Test(noise, mean_is_the_share_of_the_clock)
{
    enum { STEPS = 1001 };
    const struct pcs_delay_spec spec = spec_of(&pcs_noise, 1, 0.1, PCS_NOISE_PHASE_DRAWN);
    const double met = 0.7717 / 0.9, part = STEPS * met - floor(STEPS * met);

    assert_mean(&spec, STEPS, 0.7717, 0.1 * met, 0.1 * sqrt(part * (1 - part)) / STEPS, false,
                "noise");
}

/* ---- from files --------------------------------------------------------------------------------
 */

static struct pcs_delay_table *table_of(const char *text)
{
    FILE *in = fmemopen((void *)(uintptr_t)text, strlen(text), "r");
    struct pcs_delay_table *table;
    struct pcs_error error;

    cr_assert(eq(int, pcs_delay_table_read(in, "t.csv", &table, &error), 0), "%s", error.text);
    fclose(in);
    return table;
}

static struct pcs_delay_table *trace_of(int ranks, uint32_t steps, const double *values)
{
    struct pcs_delay_table *table = pcs_delay_table_create_trace(ranks, steps);

    cr_assert(ne(ptr, table, NULL));
    memcpy(table->values, values, (size_t)ranks * steps * sizeof *values);
    return table;
}

static const char histogram[] = "# ms\nbin_lo,bin_hi,count\n1,2,10\n2,4,0\n4,5,30.5\n9,10,1\n";

/* Inside a bin all values are equally likely: each is halved. */
Test(files, histogram_is_followed)
{
    struct pcs_delay_table *table = table_of(histogram);
    const struct pcs_delay_spec spec = {
        .distribution = &pcs_empirical, .parameters = {0, 1e-3}, .table = table};
    const double ends_ms[] = {1.5, 2, 4.5, 5, 9.5, 10};
    const double counts[] = {5, 5, 15.25, 15.25, 0.5, 0.5};
    static double sample[DRAWS];
    double seen[6] = {0}, expected[6];

    cr_assert(eq(ptr, (char *)pcs_delay_check(&spec, 0), NULL));
    draw(sample, &spec, 9, DRAWS);
    for (int i = 0; i < DRAWS; i++) {
        const double ms = 1e3 * sample[i];
        int cell = 0;
        const bool is_in_bin = (ms >= 1 && ms <= 2) || (ms >= 4 && ms <= 5) || ms >= 9;
        cr_assert(is_in_bin, "%g ms", ms);
        while (cell < 5 && ms > ends_ms[cell])
            cell++;
        seen[cell]++;
    }
    for (int i = 0; i < 6; i++)
        expected[i] = DRAWS * counts[i] / 41.5;
    assert_chi_square(seen, expected, 6, "histogram");
    pcs_delay_table_destroy(table);
}

Test(files, column_is_sampled_or_replayed)
{
    struct pcs_delay_table *table = table_of("value\n3\n1\n\n# more\n2\n8\n");
    struct pcs_delay_spec spec = {
        .distribution = &pcs_empirical, .parameters = {0, 0.5}, .table = table};
    static double sample[DRAWS];
    double seen[9] = {0};

    draw(sample, &spec, 4, DRAWS);
    for (int i = 0; i < DRAWS; i++)
        seen[(int)(2 * sample[i])]++;
    const double cells[] = {seen[1], seen[2], seen[3], seen[8]};
    const double expected[] = {DRAWS / 4.0, DRAWS / 4.0, DRAWS / 4.0, DRAWS / 4.0};
    assert_chi_square(cells, expected, 4, "column");

    spec.parameters[2] = 1; /* replayed */
    for (int rank = 0; rank < 2; rank++) {
        const double values[] = {1.5, 0.5, 1, 4};
        struct pcs_delay *delay = sampler(&spec, 1, rank, 2);
        for (int step = 0; step < 9; step++) /* rank 1 of 2 starts in the middle */
            cr_assert(eq(dbl, pcs_delay_next(delay, 0, 0), values[(step + 2 * rank) % 4]));
        pcs_delay_destroy(delay);
    }
    pcs_delay_table_destroy(table);
}

Test(files, trace_is_replayed)
{
    struct pcs_delay_table *table = trace_of(2, 2, (double[]){1, 2, 3, 4});
    const struct pcs_delay_spec spec = {.distribution = &pcs_trace, .table = table};

    for (int rank = 0; rank < 2; rank++) {
        struct pcs_delay *delay = sampler(&spec, 1, rank, 2);
        for (int step = 0; step < 2; step++)
            cr_assert(eq(dbl, pcs_delay_next(delay, 0, 0), 2 * rank + step + 1));
        pcs_delay_destroy(delay);
    }
    pcs_delay_table_destroy(table);
}

/* Two of three measured ranks, of which there are 200 copies: ranks of a copy stay together, steps
 * in their order, and copies start anywhere. */
Test(files, measured_ranks_are_repeated)
{
    struct pcs_delay_table *table =
        trace_of(3, 4, (double[]){9, 9, 9, 9, 0, 1, 2, 3, 10, 11, 12, 13});
    const struct pcs_delay_spec spec = {.distribution = &pcs_trace,
                                        .table = table,
                                        .parameters = {0, 1, 3},
                                        .copies = PCS_COPIES_SHIFTED};
    int starts[4] = {0};

    for (int rank = 0; rank < 400; rank += 2) {
        struct pcs_delay *one = sampler(&spec, 1, rank, 400);
        struct pcs_delay *other = sampler(&spec, 1, rank + 1, 400);
        const int start = (int)pcs_delay_next(one, 0, 0);
        cr_assert(eq(dbl, pcs_delay_next(other, 0, 0), start + 10));
        for (int step = 1; step < 9; step++) {
            cr_assert(eq(dbl, pcs_delay_next(one, 0, 0), (start + step) % 4));
            cr_assert(eq(dbl, pcs_delay_next(other, 0, 0), (start + step) % 4 + 10));
        }
        starts[start]++;
        if (rank == 0)
            cr_assert(eq(int, start, 0)); /* as measured */
        pcs_delay_destroy(one);
        pcs_delay_destroy(other);
    }
    for (int i = 0; i < 4; i++)
        cr_assert(ge(int, starts[i], 25), "%d copies start at step %d", starts[i], i);
    pcs_delay_table_destroy(table);
}

/* ---- made of others ----------------------------------------------------------------------------
 */

/* A gamma time, and sometimes 3 more: F is that of both, weighted. */
Test(made_of_others, sum_and_scale_follow_their_law)
{
    struct pcs_delay_spec inner[] = {spec_of(&pcs_bernoulli, 0.2, 3, 0),
                                     spec_of(&pcs_gamma, 2, 1, 0),
                                     spec_of(&pcs_constant, 0.5, 0, 0)};
    struct pcs_delay_spec sum = {.distribution = &pcs_sum, .of = inner, .of_n = 3};
    const struct pcs_delay_spec scale = {
        .distribution = &pcs_scale, .parameters = {1.5}, .of = &sum, .of_n = 1};
    static double sample[DRAWS];
    double distance = 0;

    cr_assert(ne(ptr, (void *)pcs_delay_find(&scale, &pcs_gamma), NULL));
    cr_assert(eq(ptr, (void *)pcs_delay_find(&scale, &pcs_noise), NULL));
    draw(sample, &scale, 9, DRAWS);
    gsl_sort(sample, 1, DRAWS);
    for (int i = 0; i < DRAWS; i++) {
        const double x = sample[i] / 1.5 - 0.5;
        const double p = 0.8 * gsl_cdf_gamma_P(x, 2, 1) + 0.2 * gsl_cdf_gamma_P(x - 3, 2, 1);
        distance = fmax(distance, fmax((i + 1.0) / DRAWS - p, p - (double)i / DRAWS));
    }
    cr_assert(lt(dbl, distance, 2.2253 / sqrt(DRAWS)), "distance %g", distance);
}
