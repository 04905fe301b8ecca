/*
 * Balanced half-samples: intervals for figures that are not means over steps.
 *
 * The batches of a run are cut into two halves, and the figure is computed twice: with much weight
 * on the one half, then on the other. 19 such cuts, balanced so that for a mean the result is that
 * of batch means, tell how far the figure is spread (McCarthy: Pseudo-replication: half samples,
 * 1969; with unequal weights in place of halves alone: Judkins: Fay's method for variance
 * estimation, 1990).
 */
#include <math.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>

#include <gsl/gsl_statistics_double.h>

#include "analysis/confidence/interval.h"
#include "sim/base/text/allocate.h"

#define CUTS (PCS_BATCHES - 1)

/*
 * Weights are 1 + SHIFT and 1 - SHIFT. The width for a median over ranks depends on SHIFT a little.
 * Equal ranks: right at 1, 8 % too wide at 0.7. Ranks of many different speeds: 16 % too narrow at
 * 1, right at 0.7.
 */
#define SHIFT 0.75

/* Bit i is set when i is a square modulo 19: they make a Hadamard matrix of order 20 (Paley). */
#define SQUARES_OF_19 0x30af2u

/** @return the weight of a batch in one of the cuts; with the halves swapped it is 2 less this */
static double weight_of(int cut, int batch)
{
    const bool is_in = batch == CUTS || (SQUARES_OF_19 >> ((batch + cut) % CUTS) & 1) != 0;

    return is_in ? 1 + SHIFT : 1 - SHIFT;
}

/** Seconds a step by the average speed of the ranks. @param speeds  room for one a rank */
static double step_time(enum pcs_centre average, const double (*times_s)[PCS_BATCHES], int ranks,
                        size_t steps, int cut, bool is_swapped, double *speeds)
{
    for (int r = 0; r < ranks; r++) {
        double sum = 0, sum_s = 0;
        for (int b = 0; b < PCS_BATCHES; b++) {
            const double weight = is_swapped ? 2 - weight_of(cut, b) : weight_of(cut, b);
            const size_t first = steps * (size_t)b / PCS_BATCHES;
            sum += weight * (double)(steps * (size_t)(b + 1) / PCS_BATCHES - first);
            sum_s += weight * times_s[r][b];
        }
        speeds[r] = sum / sum_s;
    }
    return 1 / (average == PCS_CENTRE_MEAN ? gsl_stats_mean(speeds, 1, (size_t)ranks)
                                           : gsl_stats_median(speeds, 1, (size_t)ranks));
}

struct pcs_interval pcs_interval_speed(enum pcs_centre average, double steps_per_s,
                                       const double (*times_s)[PCS_BATCHES], int ranks,
                                       size_t steps)
{
    double *speeds = PCS_NEW(double, ranks);
    double squares = 0;

    for (int cut = 0; cut < CUTS; cut++)
        squares += pow((step_time(average, times_s, ranks, steps, cut, false, speeds) -
                        step_time(average, times_s, ranks, steps, cut, true, speeds)) /
                           (2 * SHIFT),
                       2);
    free(speeds);
    /* symmetric in the time of a step, as that of a single rank is */
    const double time_s = 1 / steps_per_s, half_s = pcs_student(CUTS) * sqrt(squares / CUTS);
    struct pcs_interval interval = {.low = 1 / (time_s + half_s), .high = 1 / (time_s - half_s)};
    if (!(half_s < time_s))
        return pcs_interval_none("too short for an interval");
    snprintf(interval.method, sizeof interval.method, "half-samples of %d batches", PCS_BATCHES);
    return interval;
}
