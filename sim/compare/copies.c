/*
 * Prepares a log for a larger job without inventing stragglers.
 *
 * A copy of the measured ranks replays their deviations from other steps, but it keeps what all
 * ranks do together (checkpoints, warm-up, long batches) in place. The duty of a single rank, such
 * as saving the model, does not multiply with the size of the job, so it is not copied.
 */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_statistics_double.h>

#include "sim/compare/step_log.h"

#define DUTY_PAUSES_MIN 3
/* Pauses are a duty if chance would concentrate them so on one rank in fewer logs than this. */
#define DUTY_CHANCE 0.002
#define LONG_PAUSE 2.0
#define SHORT_PAUSE 1.25

static bool is_common_pause(const struct pcs_step_log *log, size_t step, double usual_s)
{
    const size_t ranks = (size_t)log->ranks;

    return ranks > 1 && gsl_stats_min(&log->times_s[step * ranks], 1, ranks) > LONG_PAUSE * usual_s;
}

/* The median of very few ranks is mostly their own noise. Keep only the part of its variation that
 * the correlation between the ranks accounts for. */
static void shrink_levels(struct pcs_step_log *log, double *scratch)
{
    const size_t ranks = (size_t)log->ranks;
    double *first = scratch, *last = scratch + log->steps;
    size_t n = 0;

    for (size_t t = 0; t < log->steps; t++)
        scratch[t] = log->at[t].level_s;
    const double usual_s = gsl_stats_median(scratch, 1, log->steps);
    for (size_t t = 0; t < log->steps; t++) {
        first[n] = log->times_s[t * ranks];
        last[n] = log->times_s[t * ranks + ranks - 1];
        n += !is_common_pause(log, t, usual_s);
    }
    const double rho =
        ranks > 1 && n > 2 ? fmax(gsl_stats_correlation(first, 1, last, 1, n), 0) : 0;
    const double common = 1 - sqrt(fmax(1 - rho, 0) / (1 + (log->ranks - 1) * rho));
    for (size_t t = 0; t < log->steps; t++)
        if (!is_common_pause(log, t, usual_s))
            log->at[t].level_s = usual_s + common * (log->at[t].level_s - usual_s);
}

static void find_levels(struct pcs_step_log *log, double *scratch)
{
    const size_t ranks = (size_t)log->ranks;

    for (size_t t = 0; t < log->steps; t++) {
        memcpy(scratch, &log->times_s[t * ranks], ranks * sizeof *scratch);
        log->at[t].level_s = gsl_stats_median(scratch, 1, ranks);
    }
    if (log->ranks < PCS_STEP_LOG_RANKS_FOR_COPIES)
        shrink_levels(log, scratch);
}

struct rank_habit {
    double ratio;    /* the median of its time over the step's level, at least 1 */
    unsigned pauses; /* consecutive slow steps count once */
    bool is_pausing;
};

static void find_ratios(const struct pcs_step_log *log, struct rank_habit *habits, double *scratch)
{
    const size_t ranks = (size_t)log->ranks;

    for (size_t r = 0; r < ranks; r++) {
        for (size_t t = 0; t < log->steps; t++)
            scratch[t] =
                log->at[t].level_s > 0 ? log->times_s[t * ranks + r] / log->at[t].level_s : 1;
        habits[r].ratio = fmax(gsl_stats_median(scratch, 1, log->steps), 1);
    }
}

/* Count each rank's times above @p factor times its usual one. @return the count of all ranks */
static unsigned count_pauses(const struct pcs_step_log *log, struct rank_habit *habits,
                             double factor)
{
    const size_t ranks = (size_t)log->ranks;
    unsigned total = 0;

    for (size_t r = 0; r < ranks; r++)
        habits[r] = (struct rank_habit){.ratio = habits[r].ratio};
    for (size_t t = 0; t < log->steps; t++) {
        for (size_t r = 0; r < ranks; r++) {
            struct rank_habit *habit = &habits[r];
            const bool is_pause =
                log->copied_s[t * ranks + r] > factor * habit->ratio * log->at[t].level_s;
            habit->pauses += is_pause && !habit->is_pausing;
            total += is_pause && !habit->is_pausing;
            habit->is_pausing = is_pause;
        }
    }
    return total;
}

static bool is_duty(unsigned pauses, unsigned total, int ranks, double factor)
{
    if (ranks < 2 || pauses < DUTY_PAUSES_MIN || 2 * pauses <= total)
        return false;
    return (pauses == total && factor >= LONG_PAUSE) ||
           ranks * gsl_cdf_binomial_Q(pauses - 1, 1.0 / ranks, total) < DUTY_CHANCE;
}

static void remove_duties(struct pcs_step_log *log, struct rank_habit *habits, double factor)
{
    const size_t ranks = (size_t)log->ranks;
    const unsigned total = count_pauses(log, habits, factor);

    for (size_t r = 0; r < ranks; r++) {
        if (!is_duty(habits[r].pauses, total, log->ranks, factor))
            continue;
        log->duty_rank = (int)r;
        for (size_t t = 0; t < log->steps; t++) {
            const double usual_s = habits[r].ratio * log->at[t].level_s;
            if (log->copied_s[t * ranks + r] > factor * usual_s)
                log->copied_s[t * ranks + r] = usual_s;
        }
    }
}

int pcs_step_log_add_copies(struct pcs_step_log *log, int job_ranks)
{
    const size_t ranks = (size_t)log->ranks, bytes = ranks * log->steps * sizeof *log->times_s;

    log->job_ranks = job_ranks;
    if (job_ranks == log->ranks)
        return 0;
    double *scratch = calloc(ranks + 2 * (size_t)log->steps, sizeof *scratch);
    struct rank_habit *habits = calloc(ranks, sizeof *habits);
    log->copied_s = scratch && habits ? malloc(bytes) : NULL;
    if (log->copied_s) {
        memcpy(log->copied_s, log->times_s, bytes);
        find_levels(log, scratch);
        find_ratios(log, habits, scratch);
        remove_duties(log, habits, LONG_PAUSE);
        remove_duties(log, habits, SHORT_PAUSE);
        for (size_t t = 0; t < log->steps; t++) {
            log->at[t].copy = pcs_step_load_of(&log->copied_s[t * ranks], ranks);
            log->at[t].last_copy =
                pcs_step_load_of(&log->copied_s[t * ranks], (size_t)job_ranks % ranks);
        }
    }
    free(scratch);
    free(habits);
    return log->copied_s ? 0 : -1;
}
