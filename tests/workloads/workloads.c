/*
 * Delay models: draws against the closed forms of their laws.
 *
 * The statistical tests run at fixed seeds, so they do not flicker. Over fresh seeds a
 * Kolmogorov-Smirnov test raises a false alarm with probability 1e-4; there are two for each of
 * the 16 laws, so the set does with less than 4e-3. The bounds of 3 standard errors on means and
 * variances are exceeded by chance with probability 2.7e-3 each, one of the 32 with 8 percent.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_math.h>
#include <gsl/gsl_randist.h>
#include <gsl/gsl_statistics_double.h>

#include "workloads/distribution.h"

#define SPEC(name, ...)                                                                            \
    {                                                                                              \
        .distribution = name, .parameters = { __VA_ARGS__ }                                        \
    }

enum { DRAWS = 20000 };
/* No law here depends on it. */
enum { RANKS = DRAWS };

/* Laws with a spread, each with its mean and variance in closed form; seconds. */
struct law {
    struct pcs_delay_spec spec;
    double mean, variance;
};

/* Of a normal distribution given that the value is >= 0. */
static double truncated_mean(double mean, double sd)
{
    return mean + sd * gsl_ran_ugaussian_pdf(mean / sd) / gsl_cdf_ugaussian_P(mean / sd);
}

static double truncated_cdf(double mean, double sd, double x)
{
    return 1 - gsl_cdf_ugaussian_Q((x - mean) / sd) / gsl_cdf_ugaussian_P(mean / sd);
}

/* The probability of at most x >= 0. */
static double cdf(const struct pcs_delay_spec *spec, double x)
{
    const double *p = spec->parameters;

    if (spec->distribution == &pcs_uniform)
        return gsl_cdf_flat_P(x, p[0], p[1]);
    if (spec->distribution == &pcs_normal)
        return truncated_cdf(p[0], p[1], x);
    if (spec->distribution == &pcs_lognormal)
        return gsl_cdf_lognormal_P(x, log(p[0]), p[1]);
    if (spec->distribution == &pcs_exponential)
        return gsl_cdf_exponential_P(x, p[0]);
    if (spec->distribution == &pcs_gamma)
        return gsl_cdf_gamma_P(x, p[0], p[1]);
    if (spec->distribution == &pcs_weibull)
        return gsl_cdf_weibull_P(x, p[1], p[0]);
    if (spec->distribution == &pcs_pareto)
        return fmax(fmin(gsl_cdf_pareto_P(x, p[0], p[1]) / gsl_cdf_pareto_P(p[2], p[0], p[1]), 1),
                    0);
    cr_assert(spec->distribution == &pcs_bimodal);
    return (1 - p[2]) * truncated_cdf(p[0], p[3], x) + p[2] * truncated_cdf(p[1], p[3], x);
}

/* Variance of a normal distribution given that the value is >= 0. */
static double truncated_variance(double mean, double sd)
{
    const double a = mean / sd;
    const double hazard = exp(-a * a / 2) / sqrt(2 * M_PI) / (0.5 * erfc(-a * M_SQRT1_2));

    return sd * sd * (1 - a * hazard - hazard * hazard);
}

static double lognormal_variance(double median, double sigma)
{
    return median * median * exp(sigma * sigma) * expm1(sigma * sigma);
}

static double weibull_variance(double shape, double scale)
{
    return scale * scale * (tgamma(1 + 2 / shape) - gsl_pow_2(tgamma(1 + 1 / shape)));
}

/* By the moments of the density shape low^shape x^(-shape - 1) / (1 - (low/high)^shape). */
static double pareto_moment(int n, double shape, double low, double high)
{
    const double norm = shape * pow(low, shape) / (1 - pow(low / high, shape));

    return norm * (pow(high, n - shape) - pow(low, n - shape)) / (n - shape);
}

static double pareto_variance(double shape, double low, double high)
{
    return pareto_moment(2, shape, low, high) - gsl_pow_2(pareto_moment(1, shape, low, high));
}

enum { LAWS = 16 };

static void laws_fill(struct law *laws)
{
    const struct law all[LAWS] = {
        {SPEC(&pcs_uniform, 0, 2e-3), 1e-3, 4e-6 / 12},
        {SPEC(&pcs_uniform, 5, 6), 5.5, 1.0 / 12},
        {SPEC(&pcs_normal, 1e-3, 1e-4), truncated_mean(1e-3, 1e-4), truncated_variance(1e-3, 1e-4)},
        {SPEC(&pcs_normal, 2, 1), truncated_mean(2, 1), truncated_variance(2, 1)},
        {SPEC(&pcs_normal, 0.5, 2), truncated_mean(0.5, 2), truncated_variance(0.5, 2)},
        {SPEC(&pcs_normal, 0, 3e-3), truncated_mean(0, 3e-3), truncated_variance(0, 3e-3)},
        {SPEC(&pcs_lognormal, 10e-3, 0.5), 10e-3 * exp(0.125), lognormal_variance(10e-3, 0.5)},
        {SPEC(&pcs_exponential, 2e-3), 2e-3, 4e-6},
        {SPEC(&pcs_gamma, 0.5, 2e-3), 1e-3, 0.5 * 4e-6},
        {SPEC(&pcs_gamma, 3, 1), 3, 3},
        {SPEC(&pcs_weibull, 0.8, 1e-3), 1e-3 * tgamma(2.25), weibull_variance(0.8, 1e-3)},
        {SPEC(&pcs_weibull, 2, 3), 3 * tgamma(1.5), weibull_variance(2, 3)},
        {SPEC(&pcs_pareto, 1.5, 1e-3, 1e-1), pareto_moment(1, 1.5, 1e-3, 1e-1),
         pareto_variance(1.5, 1e-3, 1e-1)},
        {SPEC(&pcs_pareto, 3, 1, 10), pareto_moment(1, 3, 1, 10), pareto_variance(3, 1, 10)},
        {SPEC(&pcs_bimodal, 1, 3, 0.25, 0.1), 1.5, 0.01 + 0.25 * 0.75 * 4},
        {SPEC(&pcs_bimodal, 10e-3, 14e-3, 0.5, 1e-3), 12e-3, 1e-6 + 4e-6},
    };

    memcpy(laws, all, sizeof(all));
}

/* Draws of one rank, step after step. */
static void draw_steps(double *sample, const struct pcs_delay_spec *spec, uint64_t seed, int rank)
{
    struct pcs_delay *delay = pcs_delay_create(spec, seed, PCS_PURPOSE_DELAY, rank, RANKS);

    for (int i = 0; i < DRAWS; i++)
        sample[i] = pcs_delay_next(delay, 0, 0);
    pcs_delay_destroy(delay);
}

static int double_compare(const void *a, const void *b)
{
    const double x = *(const double *)a, y = *(const double *)b;

    return (x > y) - (x < y);
}

/* Kolmogorov-Smirnov distance of the sample, which it sorts, from the law of @p spec. */
static double law_distance(double *sample, const struct pcs_delay_spec *spec)
{
    double distance = 0;

    qsort(sample, DRAWS, sizeof(*sample), double_compare);
    for (int i = 0; i < DRAWS; i++) {
        const double p = cdf(spec, sample[i]);
        distance = fmax(distance, fmax((i + 1.0) / DRAWS - p, p - (double)i / DRAWS));
    }
    return distance;
}

/* 2.2253 solves 2 exp(-2 x^2) = 1e-4; the rest is Stephens' correction for finite n. */
static double critical_distance(void)
{
    return 2.2253 / (sqrt(DRAWS) + 0.12 + 0.11 / sqrt(DRAWS));
}

Test(samplers, linear_skew_is_exact)
{
    const struct pcs_delay_spec spec = SPEC(&pcs_linear_skew, 1e-3);

    for (int rank = 0; rank < 64; rank++) {
        struct pcs_delay *delay = pcs_delay_create(&spec, 1, PCS_PURPOSE_DELAY, rank, RANKS);
        for (int step = 0; step < 10; step++)
            cr_assert(eq(dbl, pcs_delay_next(delay, 0, 0), rank * 1e-3));
        pcs_delay_destroy(delay);
    }
}

/* No spread, no chance: every draw is the point, to the last bit. */
Test(samplers, laws_without_spread_are_exact)
{
    const struct {
        struct pcs_delay_spec spec;
        double point;
    } laws[] = {
        {SPEC(&pcs_constant, 0.1), 0.1},       {SPEC(&pcs_uniform, 0.1, 0.1), 0.1},
        {SPEC(&pcs_normal, 0.1, 0), 0.1},      {SPEC(&pcs_normal, 0, 0), 0},
        {SPEC(&pcs_lognormal, 0.1, 0), 0.1},   {SPEC(&pcs_exponential, 0), 0},
        {SPEC(&pcs_uniform, 1e9, 1e9), 1e9},   {SPEC(&pcs_normal, 1e9, 0), 1e9},
        {SPEC(&pcs_lognormal, 1e9, 0), 1e9},   {SPEC(&pcs_lognormal, 1e-300, 0), 1e-300},
        {SPEC(&pcs_gamma, 2, 0), 0},           {SPEC(&pcs_weibull, 2, 0), 0},
        {SPEC(&pcs_pareto, 2, 0.1, 0.1), 0.1}, {SPEC(&pcs_bimodal, 0.1, 0.1, 0.5, 0), 0.1},
        {SPEC(&pcs_bernoulli, 0, 1), 0},       {SPEC(&pcs_bernoulli, 1, 0.1), 0.1},
        {SPEC(&pcs_random_k, 0, 1), 0},        {SPEC(&pcs_random_k, RANKS, 0.1), 0.1},
        {SPEC(&pcs_slow_rank, 5, 0.1), 0.1},   {SPEC(&pcs_slow_rank, 4, 0.1), 0},
        {SPEC(&pcs_markov, 0, 1, 0.1), 0},
    };

    for (size_t i = 0; i < sizeof(laws) / sizeof(laws[0]); i++) {
        const struct pcs_delay_spec *spec = &laws[i].spec;
        const double point = laws[i].point;
        struct pcs_delay *delay = pcs_delay_create(spec, 1, PCS_PURPOSE_DELAY, 5, RANKS);
        for (int step = 0; step < 1000; step++)
            cr_assert(eq(dbl, pcs_delay_next(delay, 0, 0), point), "law %zu", i);
        pcs_delay_destroy(delay);
    }
}

Test(samplers, draws_stay_finite_and_not_negative_at_the_limits)
{
    const struct pcs_delay_spec specs[] = {
        SPEC(&pcs_uniform, 0, 1e9),          SPEC(&pcs_uniform, 1e9 - 1e-6, 1e9),
        SPEC(&pcs_normal, 0, 1e9),           SPEC(&pcs_normal, 1e9, 1e9),
        SPEC(&pcs_normal, 1e-300, 1e9),      SPEC(&pcs_normal, 1e9, 1e-300),
        SPEC(&pcs_lognormal, 1e9, 10),       SPEC(&pcs_lognormal, 1e-300, 10),
        SPEC(&pcs_exponential, 1e9),         SPEC(&pcs_exponential, 1e-300),
        SPEC(&pcs_gamma, 0.01, 1e9),         SPEC(&pcs_gamma, 1e4, 1e9),
        SPEC(&pcs_weibull, 0.1, 1e9),        SPEC(&pcs_weibull, 1e6, 1e-300),
        SPEC(&pcs_pareto, 0.01, 1e-12, 1e9), SPEC(&pcs_pareto, 1e6, 1e-12, 1e9),
        SPEC(&pcs_pareto, 1, 1, 1 + 1e-15),  SPEC(&pcs_bimodal, 0, 1e9, 0.5, 1e9),
    };

    for (size_t i = 0; i < sizeof(specs) / sizeof(specs[0]); i++) {
        static double sample[DRAWS];
        cr_assert(eq(ptr, (char *)pcs_delay_check(&specs[i], 0), NULL));
        draw_steps(sample, &specs[i], 2, 0);
        for (int k = 0; k < DRAWS; k++) {
            cr_assert(isfinite(sample[k]) && sample[k] >= 0, "spec %zu draws %g", i, sample[k]);
        }
    }
}

Test(samplers, follow_their_cdf_along_steps)
{
    static double sample[DRAWS];
    struct law laws[LAWS];

    laws_fill(laws);
    for (int i = 0; i < LAWS; i++) {
        draw_steps(sample, &laws[i].spec, 20, i);
        cr_assert(lt(dbl, law_distance(sample, &laws[i].spec), critical_distance()), "law %d", i);
    }
}

Test(samplers, follow_their_cdf_across_ranks)
{
    static double sample[DRAWS];
    struct law laws[LAWS];

    laws_fill(laws);
    for (int i = 0; i < LAWS; i++) {
        for (int rank = 0; rank < DRAWS; rank++) {
            struct pcs_delay *delay =
                pcs_delay_create(&laws[i].spec, 21 + (uint64_t)i, PCS_PURPOSE_DELAY, rank, RANKS);
            sample[rank] = pcs_delay_next(delay, 0, 0);
            pcs_delay_destroy(delay);
        }
        cr_assert(lt(dbl, law_distance(sample, &laws[i].spec), critical_distance()), "law %d", i);
    }
}

/* The distance has power: the same samples are far from laws that differ by 10 percent. */
Test(samplers, do_not_follow_another_cdf)
{
    static double sample[DRAWS];
    struct law laws[LAWS];

    laws_fill(laws);
    for (int i = 0; i < LAWS; i++) {
        struct pcs_delay_spec other = laws[i].spec;
        other.parameters[0] *= 1.1;
        other.parameters[1] *= 1.1;
        draw_steps(sample, &laws[i].spec, 20, i);
        cr_assert(gt(dbl, law_distance(sample, &other), critical_distance()), "law %d", i);
    }
}

Test(samplers, moments_are_within_3_standard_errors)
{
    static double sample[DRAWS];
    struct law laws[LAWS];

    laws_fill(laws);
    for (int i = 0; i < LAWS; i++) {
        const double mean = laws[i].mean;
        const double variance = laws[i].variance;
        draw_steps(sample, &laws[i].spec, 40, i);

        const double sample_mean = gsl_stats_mean(sample, 1, DRAWS);
        cr_assert(lt(dbl, fabs(sample_mean - mean) / sqrt(variance / DRAWS), 3), "mean, law %d", i);

        /* The error of a variance is the spread of the squared distances from the mean. */
        for (int k = 0; k < DRAWS; k++)
            sample[k] = gsl_pow_2(sample[k] - mean);
        const double error = gsl_stats_sd(sample, 1, DRAWS) / sqrt(DRAWS);
        const double sample_variance = gsl_stats_mean(sample, 1, DRAWS);
        cr_assert(lt(dbl, fabs(sample_variance - variance) / error, 3), "variance, law %d", i);
    }
}

/* A rank's delays in a run of 2 ranks and of 16, whatever the order in which ranks draw. */
Test(samplers, do_not_depend_on_other_ranks)
{
    enum { STEPS = 50, MANY = 16 };
    struct law laws[LAWS];

    laws_fill(laws);
    for (int i = 0; i < LAWS; i++) {
        double alone[2][STEPS];
        struct pcs_delay *delays[MANY];
        for (int rank = 0; rank < 2; rank++) {
            delays[rank] = pcs_delay_create(&laws[i].spec, 3, PCS_PURPOSE_DELAY, rank, RANKS);
            for (int step = 0; step < STEPS; step++)
                alone[rank][step] = pcs_delay_next(delays[rank], 0, 0);
            pcs_delay_destroy(delays[rank]);
        }
        for (int rank = MANY - 1; rank >= 0; rank--)
            delays[rank] = pcs_delay_create(&laws[i].spec, 3, PCS_PURPOSE_DELAY, rank, RANKS);
        for (int step = 0; step < STEPS; step++) {
            for (int rank = MANY - 1; rank >= 0; rank--) {
                const double seconds = pcs_delay_next(delays[rank], 0, 0);
                if (rank < 2)
                    cr_assert(eq(dbl, seconds, alone[rank][step]));
            }
        }
        for (int rank = 0; rank < MANY; rank++)
            pcs_delay_destroy(delays[rank]);
    }
}

static double first_draw(const struct pcs_delay_spec *spec, uint64_t seed, enum pcs_purpose purpose,
                         int rank)
{
    struct pcs_delay *delay = pcs_delay_create(spec, seed, purpose, rank, RANKS);
    const double seconds = pcs_delay_next(delay, 0, 0);

    pcs_delay_destroy(delay);
    return seconds;
}

Test(samplers, depend_on_seed_purpose_and_rank)
{
    struct law laws[LAWS];

    laws_fill(laws);
    for (int i = 0; i < LAWS; i++) {
        const struct pcs_delay_spec *spec = &laws[i].spec;
        const double base = first_draw(spec, 1, PCS_PURPOSE_DELAY, 1);
        cr_assert(eq(dbl, first_draw(spec, 1, PCS_PURPOSE_DELAY, 1), base));
        cr_assert(ne(dbl, first_draw(spec, 2, PCS_PURPOSE_DELAY, 1), base));
        cr_assert(ne(dbl, first_draw(spec, 1 + (1ULL << 32), PCS_PURPOSE_DELAY, 1), base));
        cr_assert(ne(dbl, first_draw(spec, 1, PCS_PURPOSE_COMPUTE, 1), base));
        cr_assert(ne(dbl, first_draw(spec, 1, PCS_PURPOSE_DELAY, 2), base));
    }
}

/* What a seed gives is part of what users publish. */
Test(samplers, draws_stay_what_they_were)
{
    const struct {
        struct pcs_delay_spec spec;
        double draws[3];
    } models[] = {
        {SPEC(&pcs_uniform, 1e-3, 2e-3),
         {0.001033576559106543, 0.0015448048556060069, 0.0016870390918414511}},
        {SPEC(&pcs_normal, 20e-3, 1e-3),
         {0.020048727553298191, 0.020842559080198837, 0.020564539890520879}},
        {SPEC(&pcs_lognormal, 10e-3, 0.5),
         {0.0077597918999697977, 0.022970519995660795, 0.0046783885223433234}},
        {SPEC(&pcs_exponential, 3), {0.10245958861304248, 2.3610871895990488, 3.4850309709121228}},
    };

    for (size_t i = 0; i < sizeof(models) / sizeof(models[0]); i++) {
        struct pcs_delay *delay = pcs_delay_create(&models[i].spec, 9, PCS_PURPOSE_DELAY, 3, RANKS);
        for (int k = 0; k < 3; k++) /* exp() and log() may round differently elsewhere */
            cr_assert(epsilon_eq(dbl, pcs_delay_next(delay, 0, 0) / models[i].draws[k], 1, 1e-14));
        pcs_delay_destroy(delay);
    }
}

/* Uniform times between 0 and 1 second are the numbers of the stream itself. */
Test(samplers, draw_from_the_stream_of_their_triple)
{
    const struct pcs_delay_spec spec = SPEC(&pcs_uniform, 0, 1);

    for (int rank = 0; rank < 4; rank++) {
        for (int purpose = PCS_PURPOSE_COMPUTE; purpose <= PCS_PURPOSE_DELAY; purpose++) {
            struct pcs_delay *delay =
                pcs_delay_create(&spec, 9, (enum pcs_purpose)purpose, rank, RANKS);
            gsl_rng *rng = pcs_stream_create(9, (enum pcs_purpose)purpose, (uint32_t)rank);
            for (int step = 0; step < 10; step++)
                cr_assert(eq(dbl, pcs_delay_next(delay, 0, 0), gsl_rng_uniform(rng)));
            gsl_rng_free(rng);
            pcs_delay_destroy(delay);
        }
    }
}

Test(samplers, borrow_the_spec)
{
    struct pcs_delay_spec spec = SPEC(&pcs_constant, 0.25);
    struct pcs_delay *delay = pcs_delay_create(&spec, 1, PCS_PURPOSE_COMPUTE, 0, RANKS);

    spec.parameters[0] = 9;
    cr_assert(eq(dbl, pcs_delay_next(delay, 0, 0), 9));
    pcs_delay_destroy(delay);
    pcs_delay_destroy(NULL);
}
