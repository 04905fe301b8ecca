#include "analysis/answer/slow_ranks.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_statistics_double.h>

#define OFTEN 0.7
#define ALWAYS 0.9
#define LONGER 1.05
#define CHANCE 0.01
#define EXCESS_PART 0.25

/* The median over the ranks that are not slow, in each step. */
static void find_usual(const double *times, uint32_t steps, const struct pcs_slow_ranks *slow,
                       double *some, double *usual)
{
    for (uint32_t t = 0; t < steps; t++) {
        size_t n = 0;
        for (int r = 0; r < slow->ranks; r++)
            if (!(slow->factor[r] > 1))
                some[n++] = times[(size_t)r * steps + t];
        usual[t] = gsl_stats_median(some, 1, n);
    }
}

/* @return how many times as long as usual the rank takes; 1 if it is not slow in so many steps */
static double compare(const double *own, const double *usual, uint32_t steps, int ranks,
                      double steps_share)
{
    const double mean = gsl_stats_mean(usual, 1, steps);
    const double factor = gsl_stats_mean(own, 1, steps) / mean;
    uint32_t longer = 0;

    for (uint32_t t = 0; t < steps; t++)
        longer += own[t] > usual[t];
    const bool is_slow = mean > 0 && factor >= LONGER && longer >= steps_share * steps &&
                         ranks * gsl_cdf_binomial_Q(longer - 1, 0.5, steps) < CHANCE;
    return is_slow ? factor : 1;
}

/* A slightly slow rank is not named in one breath with a much slower one, which sets the pace. */
static void keep_slowest(struct pcs_slow_ranks *slow)
{
    double sum = 0;

    slow->least = slow->most = gsl_stats_max(slow->factor, 1, (size_t)slow->ranks);
    for (int r = 0; r < slow->ranks; r++) {
        if (slow->factor[r] - 1 > EXCESS_PART * (slow->most - 1)) {
            slow->n++;
            sum += slow->factor[r];
            slow->least = fmin(slow->least, slow->factor[r]);
        } else {
            slow->factor[r] = 1;
        }
    }
    if (slow->n > 0)
        slow->times = sum / slow->n;
}

int pcs_slow_ranks_find(const double *times, int ranks, uint32_t steps, struct pcs_slow_ranks *slow)
{
    double *usual = calloc(steps + (size_t)ranks, sizeof *usual);

    *slow = (struct pcs_slow_ranks){
        .ranks = ranks, .times = 1, .factor = calloc((size_t)ranks, sizeof *slow->factor)};
    if (!usual || !slow->factor) {
        free(usual);
        pcs_slow_ranks_fini(slow);
        return -1;
    }
    /* Where half of the ranks are slow, the median lies between these and the others. So it finds
     * those that may be slow, and the median of the others tells whether they are. */
    for (int pass = 0; pass < 2; pass++) {
        find_usual(times, steps, slow, usual + steps, usual);
        for (int r = 0; r < ranks; r++)
            if (pass == 0 || slow->factor[r] > 1)
                slow->factor[r] = compare(&times[(size_t)r * steps], usual, steps, ranks,
                                          pass == 0 ? OFTEN : ALWAYS);
    }
    free(usual);
    keep_slowest(slow);
    return 0;
}

void pcs_slow_ranks_fini(struct pcs_slow_ranks *slow)
{
    free(slow->factor);
    slow->factor = NULL;
}

/* @return the first slow rank from @p rank on, or the number of ranks */
static int next(const struct pcs_slow_ranks *slow, int rank)
{
    while (rank < slow->ranks && !(slow->factor[rank] > 1))
        rank++;
    return rank;
}

/* @return whether they follow each other without a gap */
static bool is_row(const struct pcs_slow_ranks *slow)
{
    const int first = next(slow, 0);
    int end = first;

    while (end < slow->ranks && slow->factor[end] > 1)
        end++;
    return end - first == slow->n;
}

bool pcs_slow_ranks_are_group(const struct pcs_slow_ranks *slow)
{
    return slow->n > 1 && 4 * slow->n >= slow->ranks && is_row(slow) &&
           slow->most - 1 < 2 * (slow->least - 1);
}

void pcs_slow_ranks_names(const struct pcs_slow_ranks *slow, const char *unit, char **names,
                          char *text, size_t size)
{
    const int a = next(slow, 0), b = next(slow, a + 1), c = next(slow, b + 1);

    if (slow->n == 1)
        snprintf(text, size, "%s %s", unit, names[a]);
    else if (slow->n == 2)
        snprintf(text, size, "%ss %s and %s", unit, names[a], names[b]);
    else if (is_row(slow))
        snprintf(text, size, "%ss %s to %s", unit, names[a], names[a + slow->n - 1]);
    else if (slow->n == 3)
        snprintf(text, size, "%ss %s, %s and %s", unit, names[a], names[b], names[c]);
    else
        snprintf(text, size, "%ss %s, %s and %d more", unit, names[a], names[b], slow->n - 2);
}
