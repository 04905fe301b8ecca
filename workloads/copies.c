#include "workloads/copies.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_randist.h>
#include <gsl/gsl_statistics_double.h>

#define DUTY_PAUSES_MIN 3
/* Pauses are a duty if chance would concentrate them so on one rank in fewer logs than this. */
#define DUTY_CHANCE 0.002
#define LONG_PAUSE 2.0
#define SHORT_PAUSE 1.25

static bool is_common_pause(const struct pcs_copies *log, size_t step, double usual_s)
{
    const size_t ranks = (size_t)log->ranks;

    return ranks > 1 && gsl_stats_min(&log->times_s[step * ranks], 1, ranks) > LONG_PAUSE * usual_s;
}

/* The median of very few ranks is mostly their own noise. Keep only the part of its variation that
 * the correlation between the ranks accounts for. */
static void shrink_levels(struct pcs_copies *log, double *scratch)
{
    const size_t ranks = (size_t)log->ranks;
    double *first = scratch, *last = scratch + log->steps;
    size_t n = 0;

    for (size_t t = 0; t < log->steps; t++)
        scratch[t] = log->levels_s[t];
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
            log->levels_s[t] = usual_s + common * (log->levels_s[t] - usual_s);
}

static void find_levels(struct pcs_copies *log, double *scratch)
{
    const size_t ranks = (size_t)log->ranks;

    for (size_t t = 0; t < log->steps; t++) {
        memcpy(scratch, &log->times_s[t * ranks], ranks * sizeof *scratch);
        log->levels_s[t] = gsl_stats_median(scratch, 1, ranks);
    }
    if (log->ranks < PCS_COPIES_RANKS_MIN)
        shrink_levels(log, scratch);
}

struct rank_habit {
    double ratio;    /* the median of its time over the step's level, at least 1 */
    unsigned pauses; /* consecutive slow steps count once */
    bool is_pausing;
};

static void find_ratios(const struct pcs_copies *log, struct rank_habit *habits, double *scratch)
{
    const size_t ranks = (size_t)log->ranks;

    for (size_t r = 0; r < ranks; r++) {
        for (size_t t = 0; t < log->steps; t++)
            scratch[t] = log->levels_s[t] > 0 ? log->times_s[t * ranks + r] / log->levels_s[t] : 1;
        habits[r].ratio = fmax(gsl_stats_median(scratch, 1, log->steps), 1);
    }
}

/* Count each rank's times above @p factor times its usual one. @return the count of all ranks */
static unsigned count_pauses(const struct pcs_copies *log, struct rank_habit *habits, double factor)
{
    const size_t ranks = (size_t)log->ranks;
    unsigned total = 0;

    for (size_t r = 0; r < ranks; r++)
        habits[r] = (struct rank_habit){.ratio = habits[r].ratio};
    for (size_t t = 0; t < log->steps; t++) {
        for (size_t r = 0; r < ranks; r++) {
            struct rank_habit *habit = &habits[r];
            const bool is_pause =
                log->times_s[t * ranks + r] > factor * habit->ratio * log->levels_s[t];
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

static void remove_duties(struct pcs_copies *log, struct rank_habit *habits, double factor)
{
    const size_t ranks = (size_t)log->ranks;
    const unsigned total = count_pauses(log, habits, factor);

    for (size_t r = 0; r < ranks; r++) {
        if (!is_duty(habits[r].pauses, total, log->ranks, factor))
            continue;
        log->duty_rank = (int)r;
        for (size_t t = 0; t < log->steps; t++) {
            const double usual_s = habits[r].ratio * log->levels_s[t];
            if (log->times_s[t * ranks + r] > factor * usual_s)
                log->times_s[t * ranks + r] = usual_s;
        }
    }
}

int pcs_copies_init(struct pcs_copies *copies, double *times_s, int ranks, uint32_t steps)
{
    double *scratch = calloc((size_t)ranks + 2 * (size_t)steps, sizeof *scratch);
    struct rank_habit *habits = calloc((size_t)ranks, sizeof *habits);

    *copies = (struct pcs_copies){.ranks = ranks, .steps = steps, .duty_rank = -1};
    copies->times_s = times_s;
    copies->levels_s = calloc(steps, sizeof *copies->levels_s);
    const bool has_memory = scratch && habits && times_s && copies->levels_s;
    if (has_memory) {
        find_levels(copies, scratch);
        find_ratios(copies, habits, scratch);
        remove_duties(copies, habits, LONG_PAUSE);
        remove_duties(copies, habits, SHORT_PAUSE);
    }
    free(scratch);
    free(habits);
    return has_memory ? 0 : -1;
}

void pcs_copies_fini(struct pcs_copies *copies)
{
    free(copies->times_s);
    free(copies->levels_s);
    *copies = (struct pcs_copies){.duty_rank = -1};
}

uint32_t pcs_shifts_steps(uint32_t pass_steps)
{
    return pass_steps < PCS_COPIES_STEPS ? PCS_COPIES_STEPS / pass_steps * pass_steps : pass_steps;
}

/* Shifts are drawn without replacement, because two copies with one shift would act as one. */
int pcs_shifts_init(struct pcs_shifts *shifts, uint32_t pass_steps, gsl_rng *rng)
{
    const uint32_t n = pass_steps, steps = pcs_shifts_steps(n);

    *shifts = (struct pcs_shifts){n, steps, calloc(steps, sizeof *shifts->ahead)};
    if (!shifts->ahead)
        return -1;
    for (uint32_t first = 0; n > 1 && first < steps; first += n) {
        for (uint32_t i = 0; i < n; i++)
            shifts->ahead[first + i] = i;
        gsl_ran_shuffle(rng, &shifts->ahead[first + 1], n - 1, sizeof *shifts->ahead);
    }
    return 0;
}

void pcs_shifts_fini(struct pcs_shifts *shifts)
{
    free(shifts->ahead);
    shifts->ahead = NULL;
}
