/*
 * The draws of where, shared, correlated and models as `value`, against closed forms.
 *
 * The seeds are fixed. Each tolerance is at least four standard errors.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include <math.h>
#include <stdcountof.h>

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_sort_double.h>
#include <gsl/gsl_statistics_double.h>

#include "sim/scenario/scenario.h"
#include "tests/helpers/scenario_file.h"
#include "workloads/distributions/exact/extremes.h"
#include "workloads/distributions/exact/marginal.h"
#include "workloads/distributions/sample.h"

#define EXPONENTIAL "{distribution: exponential, mean: 1s}"
#define ONE_SECOND "{distribution: constant, value: 1s}"
#define WHERE(selection, of) "{distribution: where, " selection ", of: " of "}"
#define SHARED(block, of) "{distribution: shared, " block ", of: " of "}"
#define CORRELATED(c, of) "{distribution: correlated, correlation: " #c ", of: " of "}"
#define SUM(a, b) "{distribution: sum, of: [" a ", " b "]}"

TestSuite(nested, .init = folder_enter, .fini = folder_leave);

struct drawn {
    struct pcs_delay_spec spec;
    struct pcs_sample sample;
};

static void draw(struct drawn *drawn, const char *text, int ranks, size_t steps)
{
    struct pcs_error error;

    cr_assert(eq(int, pcs_delay_spec_parse(text, &drawn->spec, &error), 0), "%s", error.text);
    drawn->sample = (struct pcs_sample){
        .spec = &drawn->spec, .purpose = PCS_PURPOSE_DELAY, .seed = 7, .ranks = ranks};
    pcs_sample_draw(&drawn->sample, (size_t)ranks * steps);
}

static void release(struct drawn *drawn)
{
    free(drawn->sample.draws);
    pcs_delay_spec_fini(&drawn->spec);
}

static double at(const struct drawn *drawn, int rank, size_t step)
{
    return drawn->sample.draws[step * (size_t)drawn->sample.ranks + (size_t)rank];
}

/** @return the correlation of rank @p a with rank @p b, @p lag steps later */
static double correlation(const struct drawn *drawn, int a, int b, size_t lag)
{
    const size_t ranks = (size_t)drawn->sample.ranks;
    const double *draws = drawn->sample.draws;

    return gsl_stats_correlation(draws + a, ranks, draws + lag * ranks + b, ranks,
                                 drawn->sample.steps - lag);
}

static double slowest(const struct drawn *drawn)
{
    return pcs_sample_average(&drawn->sample, gsl_stats_max).value;
}

static double harmonic(int n)
{
    return n == 0 ? 0 : 1.0 / n + harmonic(n - 1);
}

/* ---- where ----------------------------------------------------------------------------------- */

Test(nested, where_keeps_the_draws_of_its_selection)
{
    struct drawn all, some;

    draw(&all, WHERE("ranks: all", EXPONENTIAL), 16, 120);
    draw(&some, WHERE("ranks: [12, 0-7], steps: '10,100-'", EXPONENTIAL), 16, 120);
    for (int rank = 0; rank < 16; rank++) {
        for (size_t step = 0; step < 120; step++) {
            const bool is_inside = (rank <= 7 || rank == 12) && (step == 10 || step >= 100);
            cr_assert(at(&all, rank, step) > 0);
            cr_assert(at(&some, rank, step) == (is_inside ? at(&all, rank, step) : 0));
        }
    }
    release(&all);
    release(&some);
}

Test(nested, a_share_is_the_first_ranks_rounded_up)
{
    static const struct {
        const char *text;
        int ranks, selected;
    } cases[] = {
        {WHERE("ranks: 25%", ONE_SECOND), 8, 2},  {WHERE("ranks: 25%", ONE_SECOND), 9, 3},
        {WHERE("ranks: 7%", ONE_SECOND), 100, 7}, {WHERE("ranks: 0.1 %", ONE_SECOND), 4, 1},
        {WHERE("ranks: 100%", ONE_SECOND), 5, 5}, {WHERE("ranks: 0%", ONE_SECOND), 5, 0}};

    for (size_t i = 0; i < countof(cases); i++) {
        struct drawn drawn;
        draw(&drawn, cases[i].text, cases[i].ranks, 1);
        for (int rank = 0; rank < cases[i].ranks; rank++)
            cr_expect(at(&drawn, rank, 0) == (rank < cases[i].selected), "%s", cases[i].text);
        release(&drawn);
    }
}

Test(nested, a_new_term_shifts_no_other_draw)
{
    struct drawn plain, both;

    draw(&plain, EXPONENTIAL, 2, 20000);
    draw(&both, SUM(WHERE("ranks: 0", EXPONENTIAL), EXPONENTIAL), 2, 20000);
    for (size_t step = 0; step < 20000; step++) {
        cr_assert(at(&both, 1, step) == at(&plain, 1, step));
        both.sample.draws[2 * step] -= at(&plain, 0, step);
        cr_assert(at(&both, 0, step) >= 0);
    }
    cr_expect(lt(dbl,
                 fabs(gsl_stats_correlation(both.sample.draws, 2, plain.sample.draws, 2, 20000)),
                 0.03));
    release(&plain);
    release(&both);
}

/* ---- shared ---------------------------------------------------------------------------------- */

Test(nested, shared_draws_once_for_a_block)
{
    struct drawn drawn;

    draw(&drawn, SHARED("ranks: 4, steps: 3", EXPONENTIAL), 10, 60000);
    for (size_t step = 0; step < 300; step++) {
        for (int rank = 0; rank < 10; rank++)
            cr_assert(at(&drawn, rank, step) == at(&drawn, rank / 4 * 4, step / 3 * 3));
    }
    cr_expect(epsilon_eq(dbl, correlation(&drawn, 3, 4, 0), 0, 0.03));
    cr_expect(epsilon_eq(dbl, correlation(&drawn, 0, 1, 1), 2.0 / 3, 0.03));
    cr_expect(epsilon_eq(dbl, correlation(&drawn, 0, 0, 3), 0, 0.03));
    cr_expect(epsilon_eq(dbl, slowest(&drawn), harmonic(3), 0.04));
    cr_expect(epsilon_eq(dbl, pcs_extremes_exact(&drawn.spec, 10, 0).max, harmonic(3), 1e-6));
    release(&drawn);
}

Test(nested, shared_over_all_steps_gives_each_rank_its_own_speed)
{
    struct drawn drawn;

    draw(&drawn, SHARED("steps: all", EXPONENTIAL), 10000, 3);
    for (int rank = 0; rank < 10000; rank++)
        cr_assert(at(&drawn, rank, 2) == at(&drawn, rank, 0));
    cr_expect(epsilon_eq(dbl, gsl_stats_mean(drawn.sample.draws, 1, 10000), 1, 0.04));
    cr_expect(epsilon_eq(dbl, gsl_stats_sd(drawn.sample.draws, 1, 10000), 1, 0.06));
    cr_expect(isnan(pcs_sample_average(&drawn.sample, gsl_stats_max).standard_error));
    release(&drawn);
}

Test(nested, a_common_term_gives_its_share_of_the_variance_as_correlation)
{
    struct drawn drawn;

    draw(&drawn, SUM(SHARED("ranks: all", EXPONENTIAL), EXPONENTIAL), 8, 40000);
    cr_expect(epsilon_eq(dbl, correlation(&drawn, 0, 7, 0), 0.5, 0.03));
    cr_expect(epsilon_eq(dbl, slowest(&drawn), 1 + harmonic(8), 0.04));
    release(&drawn);
}

/* ---- correlated ------------------------------------------------------------------------------ */

Test(nested, correlated_has_its_correlation_on_the_normal_scale)
{
    struct drawn drawn;

    draw(&drawn, CORRELATED(0.8, EXPONENTIAL), 4, 50000);
    cr_expect(epsilon_eq(dbl, slowest(&drawn), harmonic(4), 0.06));
    for (size_t i = 0; i < drawn.sample.n; i++)
        drawn.sample.draws[i] = gsl_cdf_ugaussian_Qinv(exp(-drawn.sample.draws[i]));
    cr_expect(epsilon_eq(dbl, correlation(&drawn, 0, 0, 1), 0.8, 0.012));
    cr_expect(epsilon_eq(dbl, correlation(&drawn, 1, 1, 5), pow(0.8, 5), 0.035));
    cr_expect(epsilon_eq(dbl, correlation(&drawn, 0, 1, 0), 0, 0.04));
    release(&drawn);
}

/* One step of many ranks is an independent sample. Kolmogorov's bound has a level of 0.0001. */
Test(nested, correlated_keeps_the_distribution_from_the_first_step_on)
{
    static const char *const models[] = {
        CORRELATED(0.95, "{distribution: uniform, low: 1s, high: 3s}"),
        CORRELATED(0.95, "{distribution: normal, mean: 1s, sd: 1s}"),
        CORRELATED(0.95, "{distribution: lognormal, median: 1s, sigma: 2}"),
        CORRELATED(0.95, EXPONENTIAL),
        CORRELATED(0.95, "{distribution: gamma, shape: 0.3, scale: 1s}"),
        CORRELATED(0.95, "{distribution: gamma, shape: 5000, scale: 1ms}"),
        CORRELATED(0.95, "{distribution: weibull, shape: 0.7, scale: 1s}"),
        CORRELATED(0.95, "{distribution: pareto, shape: 1.2, low: 1s, high: 100s}"),
        CORRELATED(0.95, "{distribution: bimodal, low: 1s, high: 9s, probability: 0.2, sd: 1s}"),
        CORRELATED(0.95, "{distribution: empirical, file: bins.csv, unit: 1s}"),
        CORRELATED(0, "{distribution: scale, factor: 3, of: " EXPONENTIAL "}")};
    static const char bins[] = "bin_lo,bin_hi,count\n1,2,5\n2,3,0\n4,9,1\n";
    enum { RANKS = 3000 };

    file_write("bins.csv", bins, sizeof bins - 1);
    for (size_t i = 0; i < countof(models); i++) {
        struct drawn drawn;
        draw(&drawn, models[i], RANKS, 3);
        struct pcs_mixture exact = pcs_marginal(&drawn.spec.of[0], 1, 0);
        for (size_t step = 0; step < 3; step += 2) {
            double *draws = drawn.sample.draws + step * RANKS, distance = 0;
            gsl_sort(draws, 1, RANKS);
            for (int k = 0; k < RANKS; k++)
                distance = fmax(
                    distance, fabs(1 - pcs_mixture_survival(&exact, draws[k]) - (k + 0.5) / RANKS));
            cr_expect(lt(dbl, distance, 2.23 / sqrt(RANKS)), "%s", models[i]);
        }
        pcs_mixture_fini(&exact);
        release(&drawn);
    }
}

/* ---- models as values ------------------------------------------------------------------------ */

/* The slowest of 4 ranks: the integral of 1 - (1 - p e^-x)^4 over x, for p = 1/4. */
#define QUARTER_OF_FOUR (1 - 3.0 / 16 + 1.0 / 48 - 1.0 / 1024)

Test(nested, a_value_is_drawn_anew_in_each_step)
{
    static const struct {
        const char *text;
        double share, slowest;
    } cases[] = {{"{distribution: bernoulli, probability: 0.25, value: " EXPONENTIAL "}", 0.25,
                  QUARTER_OF_FOUR},
                 {"{distribution: markov, enter: 0.1, leave: 0.3, value: " EXPONENTIAL "}", 0.25,
                  QUARTER_OF_FOUR},
                 {"{distribution: random-k, k: 2, value: " EXPONENTIAL "}", 0.5, 1.5},
                 {"{distribution: slow-rank, rank: 2, value: " EXPONENTIAL "}", 0.25, 1}};

    for (size_t i = 0; i < countof(cases); i++) {
        struct drawn drawn;
        size_t n = 0;
        draw(&drawn, cases[i].text, 4, 60000);
        const double expected = cases[i].slowest;
        cr_expect(epsilon_eq(dbl, slowest(&drawn), expected, 0.03), "%s", cases[i].text);
        cr_expect(epsilon_eq(dbl, pcs_extremes_exact(&drawn.spec, 4, 0).max, expected, 1e-6), "%s",
                  cases[i].text);
        for (size_t k = 0; k < drawn.sample.n; k++) {
            if (drawn.sample.draws[k] > 0)
                drawn.sample.draws[n++] = drawn.sample.draws[k];
        }
        cr_expect(epsilon_eq(dbl, (double)n / (double)drawn.sample.n, cases[i].share, 0.01));
        cr_expect(epsilon_eq(dbl, gsl_stats_sd(drawn.sample.draws, 1, n), 1, 0.03));
        cr_expect(
            epsilon_eq(dbl, gsl_stats_lag1_autocorrelation(drawn.sample.draws, 1, n), 0, 0.02));
        release(&drawn);
    }
}

/* ---- exact figures --------------------------------------------------------------------------- */

static void expect_near(double exact, struct pcs_sample_mean sampled, const char *text)
{
    cr_expect(isnan(exact) || fabs(exact - sampled.value) <= 5 * sampled.standard_error + 1e-9,
              "%s: exact %g, sampled %g", text, exact, sampled.value);
}

Test(nested, exact_figures_agree_with_samples_or_are_unknown)
{
    static const struct {
        const char *text;
        bool has_slowest;
    } cases[] = {
        {WHERE("ranks: 0-2", EXPONENTIAL), true},
        {WHERE("ranks: 0-2", "{distribution: linear-skew, step: 1s}"), true},
        {SUM(WHERE("ranks: 50%", EXPONENTIAL), WHERE("ranks: 3-", ONE_SECOND)), true},
        {SUM(WHERE("ranks: 0-2", "{distribution: uniform, low: 0s, high: 2s}"),
             WHERE("ranks: 3-", EXPONENTIAL)),
         true},
        {SHARED("ranks: 2", "{distribution: bernoulli, probability: 0.1, value: " EXPONENTIAL "}"),
         true},
        {SHARED("steps: 4", CORRELATED(0.5, EXPONENTIAL)), true},
        {WHERE("ranks: 1-4", SHARED("ranks: 2", EXPONENTIAL)), false},
        {WHERE("ranks: 1-4", "{distribution: random-k, k: 2, value: 1s}"), false},
        {"{distribution: bernoulli, probability: 0.3, value: " SHARED("ranks: all",
                                                                      EXPONENTIAL) "}",
         false},
        {"{distribution: random-k, k: 2, value: {distribution: linear-skew, step: 1s}}", false},
        {"{distribution: random-k, k: 3, value: {distribution: random-k, k: 2, value: 1s}}", false},
        {"{distribution: bernoulli, probability: 0.3, value: {distribution: random-k, k: 2, value: "
         "1s}}",
         true},
        {"{distribution: slow-rank, rank: 1, value: {distribution: shifted, amounts: [0, 0, 0, 0, "
         "1s, 3s]}}",
         true}};

    for (size_t i = 0; i < countof(cases); i++) {
        struct drawn drawn;
        draw(&drawn, cases[i].text, 6, 19200);
        const struct pcs_moments moments = pcs_marginal_moments(&drawn.spec, 6, 0);
        const struct pcs_extremes extremes = pcs_extremes_exact(&drawn.spec, 6, 0);
        cr_expect(isfinite(moments.mean) && isnan(extremes.max) != cases[i].has_slowest, "%s",
                  cases[i].text);
        expect_near(moments.mean, pcs_sample_average(&drawn.sample, gsl_stats_mean), cases[i].text);
        expect_near(extremes.max, pcs_sample_average(&drawn.sample, gsl_stats_max), cases[i].text);
        expect_near(extremes.min, pcs_sample_average(&drawn.sample, gsl_stats_min), cases[i].text);
        cr_expect(
            epsilon_eq(dbl,
                       gsl_stats_variance(drawn.sample.draws, 1, drawn.sample.n) / moments.variance,
                       1, 0.2),
            "%s", cases[i].text);
        release(&drawn);
    }
}

/* ---- steps that repeat or are skipped -------------------------------------------------------- */

Test(nested, the_draw_belongs_to_the_step_of_the_scenario)
{
    static const char *const models[] = {SHARED("ranks: 2, steps: 2", EXPONENTIAL),
                                         CORRELATED(0.5, EXPONENTIAL),
                                         WHERE("steps: 3-4", ONE_SECOND)};
    static const uint32_t steps[] = {0, 0, 1, 4, 4, 4, 9};

    for (size_t i = 0; i < countof(models); i++) {
        struct drawn drawn;
        draw(&drawn, models[i], 2, 10);
        struct pcs_delay *delay = pcs_delay_create(&drawn.spec, 7, PCS_PURPOSE_DELAY, 1, 2);
        for (size_t k = 0; k < countof(steps); k++)
            cr_expect(pcs_delay_draw(delay, steps[k], 0, 0) == at(&drawn, 1, steps[k]), "%s",
                      models[i]);
        pcs_delay_destroy(delay);
        release(&drawn);
    }
}
