/*
 * The tables from which gradients are drawn keep the distributions of GSL. A second variant of this
 * test is built without AVX2.
 */
#include <math.h>
#include <stdcountof.h>
#include <stdlib.h>
#include <string.h>

#include <criterion/criterion.h>
#include <gsl/gsl_cdf.h>
#include <gsl/gsl_errno.h>
#include <gsl/gsl_rng.h>
#include <gsl/gsl_sort_double.h>

#include "workloads/gradients.h"
#include "workloads/interpolation.h"

static const struct pcs_gradient_spec SPECS[] = {
    {.values = PCS_GRADIENT_NORMAL, .skew = 1, .support = 4, .clusters = 1},
    {.values = PCS_GRADIENT_LAPLACE, .skew = 2.5, .support = 4, .clusters = 1, .overlap = 0.5},
    {.values = PCS_GRADIENT_STUDENT_T, .skew = 1, .support = 4, .clusters = 1, .freedom = 0.5},
    {.values = PCS_GRADIENT_STUDENT_T, .skew = 1.2, .support = 4, .clusters = 1, .freedom = 3}};

static double share_above(const struct pcs_gradient_spec *spec, double magnitude)
{
    if (spec->values == PCS_GRADIENT_LAPLACE)
        return 2 * gsl_cdf_laplace_Q(magnitude, 1);
    return 2 * (spec->values == PCS_GRADIENT_NORMAL ? gsl_cdf_ugaussian_Q(magnitude)
                                                    : gsl_cdf_tdist_Q(magnitude, spec->freedom));
}

static double quantile(const void *spec, double p)
{
    return pcs_gradient_quantile(spec, p);
}

Test(gradient_laws, the_table_keeps_every_probability)
{
    struct pcs_interpolation *table = malloc(sizeof *table);

    gsl_set_error_handler_off();
    for (size_t s = 0; s < countof(SPECS); s++) {
        double worst = 0;
        pcs_interpolation_init(table, quantile, &SPECS[s]);
        for (int i = 0; i <= 32'000; i++) {
            const double p = exp2(-i / 1000.0);
            worst = fmax(worst, fabs(share_above(&SPECS[s], pcs_interpolate(table, p)) / p - 1));
        }
        cr_assert(worst < 1e-4, "distribution %zu: %g", s, worst);
    }
    free(table);
}

/* The Kolmogorov-Smirnov test, with a false alarm in 10^5. */
static bool is_uniform(double *draws, size_t n)
{
    double distance = 0;

    gsl_sort(draws, 1, n);
    for (size_t i = 0; i < n; i++)
        distance = fmax(distance, fabs(draws[i] - ((double)i + 0.5) / (double)n));
    return distance * sqrt((double)n) < 2.5;
}

Test(gradient_laws, values_positions_and_gaps_have_their_distributions)
{
    constexpr uint32_t N = 4'000'000'000;
    constexpr uint32_t K = 25'000;
    constexpr size_t DRAWS = 4 * (size_t)K;
    double *values = malloc(3 * DRAWS * sizeof *values);
    double *places = values + DRAWS, *gaps = places + DRAWS;

    for (size_t s = 0; s < countof(SPECS); s++) {
        struct pcs_gradients *g = pcs_gradients_create(&SPECS[s], s, 4, N, K);
        size_t n;
        const struct pcs_gradient_entry *entries = pcs_gradients_draw(g, 3, 5, &n);
        cr_assert(n == DRAWS);
        for (size_t i = 0; i < n; i++) {
            const double share = share_above(&SPECS[s], fabsf(entries[i].value)) * N / DRAWS;
            values[i] = entries[i].value < 0 ? share / 2 : 1 - share / 2;
            places[i] = pow((entries[i].index + 0.5) / N, 1 / SPECS[s].skew);
            gaps[i] = exp(-(places[i] - (i > 0 ? places[i - 1] : 0)) * DRAWS);
        }
        cr_assert(is_uniform(values, n), "values %zu", s);
        cr_assert(is_uniform(places, n), "positions %zu", s);
        cr_assert(is_uniform(gaps, n), "gaps %zu", s);
        pcs_gradients_destroy(g);
    }
    free(values);
}

Test(gradient_laws, ranks_steps_and_pages_share_no_draws)
{
    constexpr uint32_t K = 500;
    double magnitudes[4 * 4 * K];
    struct pcs_gradients *g = pcs_gradients_create(&SPECS[2], 1, 2, 1'000'000, K);
    size_t all = 0, equal = 0, n;

    for (uint32_t i = 0; i < 4; i++) {
        const struct pcs_gradient_entry *entries = pcs_gradients_draw(g, (int)i % 2, i / 2, &n);
        for (size_t j = 0; j < n; j++)
            magnitudes[all++] = fabsf(entries[j].value);
    }
    gsl_sort(magnitudes, 1, all);
    for (size_t i = 1; i < all; i++)
        equal += magnitudes[i] == magnitudes[i - 1];
    cr_assert(equal < 10, "%zu of %zu magnitudes are equal", equal, all);
    pcs_gradients_destroy(g);
}

/* Draws that collide take the next free indices in their order, and common ones go first. With this
   skew, the share (1 / N)^(1 / 8) of both lists falls on index 0. */
Test(gradient_laws, collisions_are_resolved_once_for_common_and_own_draws)
{
    constexpr uint32_t N = 20'000;
    constexpr uint32_t K = 2'000;
    struct pcs_gradient_spec spec = SPECS[1];
    struct pcs_gradient_entry first[4 * K];
    size_t n, same = 0;

    spec.skew = 8;
    struct pcs_gradients *g = pcs_gradients_create(&spec, 1, 2, N, K);
    memcpy(first, pcs_gradients_draw(g, 0, 0, &n), sizeof first);
    const struct pcs_gradient_entry *second = pcs_gradients_draw(g, 1, 0, &n);
    while (same < n && first[same].value == second[same].value)
        same++;
    const double expected = 2 * K * pow(N, -1 / spec.skew);
    cr_assert(fabs((double)same - expected) < 5 * sqrt(expected), "%zu, not %g", same, expected);
    pcs_gradients_destroy(g);
}

/* Stored results depend on these bits, and so they must not depend on the processor. */
Test(gradient_laws, the_bits_are_fixed)
{
    constexpr uint32_t N = 10'001;
    struct pcs_gradients *g = pcs_gradients_create(&SPECS[1], 1, 4, N, 300);
    float sums[N] = {};
    uint32_t hash = 0, bits;

    for (uint32_t step = 0; step < 3; step++)
        cr_assert(pcs_gradients_add_all(g, 2, step, sums) == 0);
    for (size_t i = 0; i < N; i++) {
        memcpy(&bits, &sums[i], sizeof bits);
        hash = 31 * hash + bits;
    }
    cr_assert(hash == 1001896965, "%u", hash);
    pcs_gradients_destroy(g);
}
