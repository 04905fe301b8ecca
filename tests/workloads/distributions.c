/*
 * The list of distributions, and what is refused as a spec.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include <math.h>
#include <string.h>

#include "workloads/distribution.h"

/* Names are in users' files. */
Test(distributions, have_their_names)
{
    const char *const names[] = {
        "constant",  "linear-skew", "uniform", "normal",    "lognormal", "lognormal", "exponential",
        "gamma",     "weibull",     "pareto",  "bimodal",   "bernoulli", "random-k",  "shifted",
        "slow-rank", "markov",      "noise",   "empirical", "trace",     "sum",       "scale"};
    const char *const parameters[][5] = {{"value"},
                                         {"step"},
                                         {"low", "high"},
                                         {"mean", "sd"},
                                         {"median", "sigma"},
                                         {"mean", "sd"},
                                         {"mean"},
                                         {"shape", "scale"},
                                         {"shape", "scale"},
                                         {"shape", "low", "high"},
                                         {"low", "high", "probability", "sd"},
                                         {"probability", "value"},
                                         {"k", "value"},
                                         {"amounts"},
                                         {"rank", "value"},
                                         {"enter", "leave", "value"},
                                         {"period", "duration", "phase"},
                                         {"file", "unit", "order"},
                                         {"file", "ranks", "copies"},
                                         {"of"},
                                         {"factor", "of"}};
    const char *const no_times[] = {"sigma",  "shape", "probability", "k",     "rank",
                                    "enter",  "leave", "file",        "order", "of",
                                    "factor", "ranks", "copies"};
    const struct pcs_distribution *const *all = pcs_distributions();

    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        int n = 0;
        cr_assert(eq(str, (char *)all[i]->name, (char *)names[i]));
        cr_assert(gt(sz, strlen(all[i]->help), 0));
        for (; parameters[i][n]; n++) {
            cr_assert(eq(str, (char *)all[i]->parameters[n].name, (char *)parameters[i][n]));
            cr_assert(gt(sz, strlen(all[i]->parameters[n].help), 0));
            bool is_time = true;
            for (size_t k = 0; k < sizeof(no_times) / sizeof(no_times[0]); k++)
                is_time = is_time && strcmp(parameters[i][n], no_times[k]) != 0;
            cr_assert(eq(int, all[i]->parameters[n].is_time, is_time), "%s", parameters[i][n]);
        }
        cr_assert(eq(ptr, (char *)all[i]->parameters[n].name, NULL));
    }
}

/* @return whether the spec is refused with a sentence that contains @p word */
static bool is_refused(const struct pcs_distribution *distribution, double a, double b,
                       const char *word)
{
    const struct pcs_delay_spec spec = {.distribution = distribution, .parameters = {a, b}};
    const char *wrong = pcs_delay_check(&spec, 0);

    return wrong && strstr(wrong, word);
}

static bool is_good(const struct pcs_distribution *distribution, double a, double b)
{
    const struct pcs_delay_spec spec = {.distribution = distribution, .parameters = {a, b}};

    return !pcs_delay_check(&spec, 0);
}

Test(check, accepts_good_specs_up_to_the_limits)
{
    cr_assert(is_good(&pcs_constant, 0, 0));
    cr_assert(is_good(&pcs_constant, 1e9, 0));
    cr_assert(is_good(&pcs_linear_skew, 0, 0));
    cr_assert(is_good(&pcs_linear_skew, 1e-3, 0));
    cr_assert(is_good(&pcs_uniform, 0, 0));
    cr_assert(is_good(&pcs_uniform, 1, 1));
    cr_assert(is_good(&pcs_uniform, 1, 2));
    cr_assert(is_good(&pcs_normal, 0, 0));
    cr_assert(is_good(&pcs_normal, 0, 1));
    cr_assert(is_good(&pcs_lognormal, 1e-3, 0));
    cr_assert(is_good(&pcs_lognormal, 1e9, 10));
    cr_assert(is_good(&pcs_exponential, 0, 0));
    cr_assert(is_good(&pcs_exponential, 1e9, 0));
}

Test(check, refuses_bad_parameters)
{
    const struct pcs_distribution *const *all = pcs_distributions();

    for (int d = 0; all[d] != &pcs_shifted; d++) {
        for (int i = 0; all[d]->parameters[i].name; i++) {
            struct pcs_delay_spec spec = {.distribution = all[d], .parameters = {1, 1, 1, 1}};
            const double bad[] = {-1e-300, -1, NAN, INFINITY, -INFINITY, 1.1e9};
            cr_assert(eq(ptr, (char *)pcs_delay_check(&spec, 0), NULL));
            for (size_t k = 0; k < sizeof(bad) / sizeof(bad[0]); k++) {
                spec.parameters[i] = bad[k];
                cr_assert(ne(ptr, (char *)pcs_delay_check(&spec, 0), NULL), "%s %s %g",
                          all[d]->name, all[d]->parameters[i].name, bad[k]);
            }
        }
    }
}

Test(check, says_what_is_wrong)
{
    cr_assert(is_refused(&pcs_uniform, 2, 1, "low"));
    cr_assert(is_refused(&pcs_uniform, -1, 1, "negative"));
    cr_assert(is_refused(&pcs_normal, 1, -1, "negative"));
    cr_assert(is_refused(&pcs_normal, NAN, 1, "finite"));
    cr_assert(is_refused(&pcs_lognormal, 0, 1, "positive"));
    cr_assert(is_refused(&pcs_lognormal, 1, 10.5, "too large"));
    cr_assert(is_refused(&pcs_constant, 2e9, 0, "too large"));
    cr_assert(is_refused(&pcs_gamma, 0.001, 1, "too small"));
    cr_assert(is_refused(NULL, 1, 1, "no such"));
}
