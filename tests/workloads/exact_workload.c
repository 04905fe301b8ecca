/*
 * Exact figures of delay models, against textbook values and against samples.
 */
#include <math.h>
#include <stdcountof.h>
#include <stdlib.h>

#include <criterion/criterion.h>
#include <gsl/gsl_errno.h>
#include <gsl/gsl_statistics_double.h>

#include "sim/scenario/scenario.h"
#include "workloads/distributions/exact/extremes.h"
#include "workloads/distributions/exact/marginal.h"
#include "workloads/distributions/sample.h"

#define EXPONENTIAL "{distribution: exponential, mean: 2s}"
#define NOISE "{distribution: noise, period: 10s, duration: 1s}"
#define SUM(a, b) "{distribution: sum, of: [" a ", " b "]}"
#define RANKS 4
#define WORK_S 5.123

static struct pcs_delay_spec parse(const char *text)
{
    struct pcs_delay_spec spec;
    struct pcs_error error;

    gsl_set_error_handler_off();
    cr_assert(pcs_delay_spec_parse(text, &spec, &error) == 0, "%s", error.text);
    return spec;
}

Test(exact, textbook_values)
{
    static const struct {
        const char *model;
        double expected[5]; /* mean, variance, median, E[max], E[min]; NAN if there is none */
    } cases[] = {
        {EXPONENTIAL, {2, 4, 2 * M_LN2, 25.0 / 6, 0.5}},
        {"{distribution: uniform, low: 1s, high: 6s}", {3.5, 25.0 / 12, 3.5, 5, 2}},
        {"{distribution: bernoulli, probability: 0.5, value: 16s}", {8, 64, 0, 15, 1}},
        {"{distribution: random-k, k: 1, value: 4s}", {1, 3, 0, 4, 0}},
        {"{distribution: linear-skew, step: 1s}", {1.5, 1.25, 1, 3, 0}},
        {"{distribution: shifted, amounts: [1s, 1s, 3s, 7s]}", {3, 6, 1, 7, 1}},
        {"{distribution: normal, mean: 3s, sd: 0s}", {3, 0, 3, 3, 3}},
        {SUM(EXPONENTIAL, EXPONENTIAL), {4, 8, NAN, NAN, NAN}},
        {SUM(EXPONENTIAL, NOISE), {NAN, NAN, NAN, NAN, NAN}},
    };

    for (size_t i = 0; i < countof(cases); i++) {
        struct pcs_delay_spec spec = parse(cases[i].model);
        struct pcs_mixture mixture = pcs_marginal(&spec, RANKS, WORK_S);
        const struct pcs_moments moments = pcs_marginal_moments(&spec, RANKS, WORK_S);
        const struct pcs_extremes extremes = pcs_extremes_exact(&spec, RANKS, WORK_S);
        const double found[] = {moments.mean, moments.variance,
                                pcs_mixture_upper_quantile(&mixture, 0.5), extremes.max,
                                extremes.min};
        for (int k = 0; k < 5; k++) {
            const double expected = cases[i].expected[k];
            cr_expect(isnan(expected) ? isnan(found[k]) : fabs(found[k] - expected) < 1e-9,
                      "%s: figure %d is %.12g, expected %.12g", cases[i].model, k, found[k],
                      expected);
        }
        pcs_mixture_fini(&mixture);
        pcs_delay_spec_fini(&spec);
    }
}

static bool agrees(struct pcs_sample_mean sampled, double exact)
{
    return fabs(sampled.value - exact) <= 4.5 * sampled.standard_error;
}

/* With another seed, one of these comparisons would fail by chance about once in 300 runs. */
Test(exact, agrees_with_samples)
{
    static const char *const models[] = {
        "{distribution: normal, mean: 1s, sd: 1s}",
        "{distribution: lognormal, median: 1s, sigma: 0.5}",
        "{distribution: gamma, shape: 0.5, scale: 2s}",
        "{distribution: weibull, shape: 1.5, scale: 3s}",
        "{distribution: pareto, shape: 1, low: 1s, high: 20s}",
        "{distribution: bimodal, low: 1s, high: 9s, probability: 0.4, sd: 1ms}",
        "{distribution: markov, enter: 0.2, leave: 0.3, value: 2s}",
        ("{distribution: scale, factor: 3, of: " EXPONENTIAL "}"),
        (SUM(EXPONENTIAL, "{distribution: random-k, k: 3, value: 4s}")),
        (SUM(EXPONENTIAL, "{distribution: slow-rank, rank: 2, value: 4s}")),
        ("{distribution: empirical, unit: 1s, file: '" PCS_SOURCE_DIR
         "/workloads/data/ucf101_frames_hist.csv'}"),
    };

    for (size_t i = 0; i < countof(models); i++) {
        struct pcs_delay_spec spec = parse(models[i]);
        struct pcs_sample sample = {.spec = &spec, .purpose = PCS_PURPOSE_DELAY, .ranks = RANKS};
        const struct pcs_moments moments = pcs_marginal_moments(&spec, RANKS, 0);
        const struct pcs_extremes extremes = pcs_extremes_exact(&spec, RANKS, 0);
        pcs_sample_draw(&sample, 200000);
        const double variance = gsl_stats_variance(sample.draws, 1, sample.n);
        cr_expect(agrees(pcs_sample_average(&sample, gsl_stats_mean), moments.mean), "%s",
                  models[i]);
        cr_expect(agrees(pcs_sample_average(&sample, gsl_stats_max), extremes.max), "%s",
                  models[i]);
        cr_expect(agrees(pcs_sample_average(&sample, gsl_stats_min), extremes.min), "%s",
                  models[i]);
        cr_expect(fabs(variance / moments.variance - 1) < 0.04, "%s", models[i]);
        free(sample.draws);
        pcs_delay_spec_fini(&spec);
    }
}
