/*
 * How the times of a trace differ between ranks and steps.
 */
#include <math.h>
#include <stdlib.h>

#include <gsl/gsl_cdf.h>

#include "workloads/import/import.h"

/* A variance is reported if independent times would show it less often than this. */
#define SIGNIFICANCE 0.01
/* Or if it is this many times the expected one: a tiny log has no power for the test. */
#define CLEAR_RATIO 10

/* @param variance  of @p n means, each over @p others times with the residual variance @p rest
 * @return the part of it that the residual does not explain */
static double excess(double variance, double n, double others, double rest)
{
    const double expected = rest * (n - 1) / (n * others);

    if (!(expected > 1e-6 * variance))
        return variance;
    const double chance =
        gsl_cdf_fdist_Q(variance / expected, fmin(n - 1, 1e4), fmin((n - 1) * (others - 1), 1e4));
    return chance < SIGNIFICANCE || variance > CLEAR_RATIO * expected ? fmax(variance - expected, 0)
                                                                      : 0;
}

/* Two-way analysis of variance: a time is the mean + its rank's part + its step's part + the rest.
 */
struct pcs_trace_spread pcs_trace_spread(const struct pcs_delay_table *table)
{
    const double ranks = table->ranks, steps = table->steps;
    struct pcs_trace_spread spread = {0};
    double all = 0;

    for (int rank = 0; rank < table->ranks; rank++) {
        double sum = 0;
        for (uint32_t step = 0; step < table->steps; step++)
            sum += pcs_trace_at(table, rank, step);
        spread.mean_s += sum / steps / ranks;
    }
    const double mean = spread.mean_s;
    for (int rank = 0; rank < table->ranks; rank++) {
        double sum = 0;
        for (uint32_t step = 0; step < table->steps; step++) {
            const double away = pcs_trace_at(table, rank, step) - mean;
            sum += away;
            all += away * away / steps / ranks;
        }
        spread.ranks += sum / steps * (sum / steps) / ranks;
    }
    for (uint32_t step = 0; step < table->steps; step++) {
        double sum = 0, slowest = 0;
        for (int rank = 0; rank < table->ranks; rank++) {
            sum += pcs_trace_at(table, rank, step) - mean;
            slowest = fmax(slowest, pcs_trace_at(table, rank, step));
        }
        spread.steps += sum / ranks * (sum / ranks) / steps;
        spread.slowest_s += slowest / steps;
    }
    if (!(mean > 0))
        return spread;
    const double freedom = (ranks - 1) * (steps - 1);
    const double rest =
        freedom > 0 ? fmax(all - spread.ranks - spread.steps, 0) * ranks * steps / freedom : 0;
    spread.rest = sqrt(rest) / mean;
    spread.ranks = sqrt(excess(spread.ranks, ranks, steps, rest)) / mean;
    spread.steps = sqrt(excess(spread.steps, steps, ranks, rest)) / mean;
    return spread;
}
