#include "sim/tools/compare/steps/rounding.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include <gsl/gsl_randist.h>
#include <gsl/gsl_sort_double.h>

#include "sim/base/text/allocate.h"
#include "workloads/stream.h"

/* The log is judged by evenly spaced steps that hold about this many times. */
#define TIMES_SAMPLED 16384U
/* Times tie if they differ by less than this share, which allows for differences of timestamps. */
#define TIE 1e-6
/* Fewer ties do not change which gradients are on time. */
#define TIED_SHARE_MIN 0.05
/* The noise reaches this share of the last digit to both sides, but at most this share of a time.
 * It thus orders the tied ranks without adding waiting that the log does not show. */
#define NOISE_OF_DIGIT 0.05
#define NOISE_OF_TIME 0.004

static bool tie(double lower_s, double higher_s)
{
    return higher_s - lower_s <= TIE * higher_s;
}

/* @return the least difference between the times, INFINITY if all are equal, or 0 if few tie */
static double find_digit_s(const struct pcs_step_log *log, size_t steps, double *sorted_s)
{
    const size_t ranks = (size_t)log->ranks;
    double digit_s = INFINITY;
    size_t ties = 0;

    for (size_t i = 0; i < steps; i++) {
        double *step_s = &sorted_s[i * ranks];
        memcpy(step_s, &log->times_s[i * log->steps / steps * ranks], ranks * sizeof *step_s);
        gsl_sort(step_s, 1, ranks);
        for (size_t r = 1; r < ranks; r++)
            ties += tie(step_s[r - 1], step_s[r]);
    }
    if (ties == 0 || (double)ties < TIED_SHARE_MIN * (double)(steps * ranks))
        return 0;
    gsl_sort(sorted_s, 1, steps * ranks);
    for (size_t i = 1; i < steps * ranks; i++)
        if (!tie(sorted_s[i - 1], sorted_s[i]))
            digit_s = fmin(digit_s, sorted_s[i] - sorted_s[i - 1]);
    return digit_s;
}

static void add_noise(struct pcs_step_log *log, double digit_s)
{
    const size_t ranks = (size_t)log->ranks;
    gsl_rng *rng = pcs_or_exit(pcs_stream_create(0, PCS_PURPOSE_ROUNDING, 0));

    for (size_t t = 0; t < log->steps; t++) {
        double *times_s = &log->times_s[t * ranks];
        for (size_t r = 0; r < ranks; r++)
            times_s[r] += gsl_ran_flat(rng, -1, 1) *
                          fmin(NOISE_OF_DIGIT * digit_s, NOISE_OF_TIME * times_s[r]);
        log->at[t].load = pcs_step_load_of(times_s, ranks);
    }
    gsl_rng_free(rng);
}

int pcs_step_log_break_ties(struct pcs_step_log *log)
{
    const size_t steps = MIN(log->steps, howmany(TIMES_SAMPLED, (size_t)log->ranks));
    double *sorted_s = calloc(steps * (size_t)log->ranks, sizeof *sorted_s);

    if (!sorted_s)
        return -1;
    log->rounding_s = find_digit_s(log, steps, sorted_s);
    free(sorted_s);
    if (log->rounding_s > 0)
        add_noise(log, log->rounding_s);
    return 0;
}
