/*
 * Spells are the most likely path through a healthy and a slow state (Viterbi's algorithm). The
 * slow state's factor starts low and is estimated again from each path.
 */
#include "sim/tools/compare/culprits/spells.h"

#include <math.h>
#include <stdlib.h>

#include <gsl/gsl_statistics_double.h>

#define ITERATIONS 4
/* In natural logarithms of a likelihood: the most that one step proves, and the cost of a change.
 */
#define EVIDENCE_MAX 3.0
#define CHANGE_COST 5.0
/* In logarithms of the ratio. */
#define DEVIATION_MIN 0.005
#define SLOWDOWN_MIN 0.02
#define RATIO_MIN 0.01
/* A step of a spell is evidently healthy so many standard deviations below the spell's level. A few
 * such steps, like checkpoints of all ranks, do not interrupt the spell. */
#define HEALTHY_DEVIATIONS 5
#define HEALTHY_SHARE_MAX 0.1
/* The median of the absolute difference between two normal values, in standard deviations. */
#define MEDIAN_DIFFERENCE 0.954

static double find_deviation(const double *logs, size_t steps, double *scratch)
{
    if (steps < 2)
        return DEVIATION_MIN;
    for (size_t t = 1; t < steps; t++)
        scratch[t - 1] = fabs(logs[t] - logs[t - 1]);
    return fmax(gsl_stats_median(scratch, 1, steps - 1) / MEDIAN_DIFFERENCE, DEVIATION_MIN);
}

/* @param leads  receives by how much the best path that is slow in a step beats the healthy one */
static void find_path(const double *logs, size_t steps, double slowdown, double deviation,
                      double *leads, bool *is_slow)
{
    double lead = 0;

    for (size_t t = 0; t < steps; t++) {
        const double evidence = slowdown * (logs[t] - slowdown / 2) / (deviation * deviation);
        lead = leads[t] = fmin(fmax(lead, -CHANGE_COST), CHANGE_COST) +
                          fmin(fmax(evidence, -EVIDENCE_MAX), EVIDENCE_MAX);
    }
    bool state = lead > 0;
    for (size_t t = steps; t-- > 0;) {
        if (fabs(leads[t]) > CHANGE_COST)
            state = leads[t] > 0;
        is_slow[t] = state;
    }
}

static void leave_out_healthy_steps(const double *logs, size_t steps, double limit, bool *is_slow)
{
    size_t slow = 0, healthy = 0;

    for (size_t t = 0; t < steps; t++) {
        slow += is_slow[t];
        healthy += is_slow[t] && logs[t] < limit;
    }
    for (size_t t = 0; (double)healthy > HEALTHY_SHARE_MAX * (double)slow && t < steps; t++)
        is_slow[t] &= logs[t] >= limit;
}

int pcs_spells_find(const double *ratios, size_t steps, bool *is_slow)
{
    double *logs = calloc(2 * steps, sizeof *logs);

    if (!logs)
        return -1;
    double *scratch = logs + steps;
    for (size_t t = 0; t < steps; t++)
        logs[t] = log(fmax(ratios[t], RATIO_MIN));
    const double deviation = find_deviation(logs, steps, scratch);
    double slowdown = fmax(gsl_stats_mean(logs, 1, steps), deviation / 2);
    for (int i = 0; i < ITERATIONS; i++) {
        find_path(logs, steps, fmax(slowdown, SLOWDOWN_MIN), deviation, scratch, is_slow);
        slowdown = log(fmax(pcs_spells_quantile(ratios, steps, is_slow, 0.5, scratch), 1));
    }
    leave_out_healthy_steps(logs, steps,
                            fmin(slowdown / 2, slowdown - HEALTHY_DEVIATIONS * deviation), is_slow);
    free(logs);
    return 0;
}

void pcs_spells_find_single_steps(const double *ratios, size_t steps, double greatest,
                                  bool *is_slow)
{
    double sum = 0, squares = 0;

    for (size_t t = 0; t < steps; t++) {
        const double excess = fmax(fmin(ratios[t], greatest) - 1, 0);
        sum += excess;
        squares += excess * excess;
    }
    /* Weighted by time, the mean excess is squares / sum. A slow step has half of that. */
    for (size_t t = 0; t < steps; t++)
        is_slow[t] = 2 * (ratios[t] - 1) * sum > squares;
}

double pcs_spells_quantile(const double *values, size_t steps, const bool *is_slow, double share,
                           double *scratch)
{
    size_t n = 0;

    for (size_t t = 0; t < steps; t++)
        if (is_slow[t])
            scratch[n++] = values[t];
    return n > 0 ? gsl_stats_select(scratch, 1, n, (size_t)(share * (double)n)) : 0;
}
