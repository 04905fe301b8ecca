#include "sim/tools/compare/steps/step_log.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include <gsl/gsl_randist.h>
#include <gsl/gsl_sort_double.h>
#include <gsl/gsl_statistics_double.h>

#include "sim/base/text/allocate.h"
#include "workloads/stream.h"
#include "workloads/table.h"

/* A rank's quartiles are estimated from at most this many evenly spaced steps. */
#define STEPS_SAMPLED 509

/* Ties are judged by evenly spaced steps that hold about this many times. */
#define TIMES_SAMPLED 16384U
/* Times tie if they differ by less than this share, which allows for differences of timestamps. */
#define TIE 1e-6
/* Fewer ties do not change which gradients are on time. */
#define TIED_SHARE_MIN 0.05
/* The noise reaches this share of the last digit to both sides, but at most this share of a time.
 * It thus orders the tied ranks without adding waiting that the log does not show. */
#define NOISE_OF_DIGIT 0.05
#define NOISE_OF_TIME 0.004

struct pcs_step_load pcs_step_load_of(const double *times_s, size_t n)
{
    double slowest_s = 0, sum_s = 0;

    for (size_t i = 0; i < n; i++) {
        slowest_s = times_s[i] > slowest_s ? times_s[i] : slowest_s;
        sum_s += times_s[i];
    }
    return (struct pcs_step_load){slowest_s, n > 0 ? fmin(sum_s / (double)n, slowest_s) : 0};
}

/* @param times_s  which the log takes over */
static void allocate(struct pcs_step_log *log, double *times_s, int ranks, uint32_t steps)
{
    *log = (struct pcs_step_log){.ranks = ranks,
                                 .job_ranks = ranks,
                                 .steps = steps,
                                 .at = PCS_NEW(struct pcs_log_step, steps),
                                 .copies.duty_rank = -1};
    log->times_s = times_s;
}

/* @param offsets  of each member of each replica in a step of the table */
static void combine_step(struct pcs_step_log *log, uint32_t step,
                         const struct pcs_time_table *table, const struct pcs_job_layout *layout,
                         const size_t *offsets, double *members_s)
{
    const size_t ranks = (size_t)log->ranks, members = (size_t)pcs_job_layout_members(layout);
    struct pcs_log_step *at = &log->at[step];
    double *times_s = &log->times_s[step * ranks], sum_s = 0;

    for (size_t r = 0; r < ranks; r++) {
        for (size_t m = 0; m < members; m++) {
            const size_t i = step * table->step_stride + *offsets++;
            members_s[m] = table->work_s[i] + (table->delay_s ? table->delay_s[i] : 0);
            sum_s += members_s[m];
        }
        times_s[r] = members > 1 ? pcs_job_layout_replica_s(layout, members_s) : members_s[0];
    }
    at->load = pcs_step_load_of(times_s, ranks);
    at->balance = 1;
    if (members > 1 && sum_s > 0)
        at->balance =
            sum_s / (double)(ranks * members) * pcs_job_layout_bubble(layout) / at->load.mean_s;
}

/* A replica's first bucket is ready when that of its last member is. */
static void combine_backward_shares(struct pcs_step_log *log, uint32_t step,
                                    const struct pcs_time_table *table, size_t members,
                                    const size_t *offsets)
{
    const size_t ranks = (size_t)log->ranks;

    for (size_t r = 0; r < ranks; r++) {
        double share = 1;
        for (size_t m = 0; m < members; m++) {
            const size_t i = step * table->step_stride + *offsets++;
            const double whole_s = log->times_s[step * ranks + r];
            const double part = members > 1 && whole_s > 0 ? table->work_s[i] / whole_s : 1;
            share = fmin(share, part * table->backward_shares[i] + (1 - part));
        }
        log->backward_shares[step * ranks + r] = (float)share;
    }
}

static void allocate_backward_shares(struct pcs_step_log *log)
{
    log->backward_shares = PCS_NEW(float, (size_t)log->ranks * log->steps);
}

static void combine(struct pcs_step_log *log, const struct pcs_time_table *table,
                    const struct pcs_job_layout *layout, int ranks)
{
    const int members = pcs_job_layout_members(layout);
    [[gnu::cleanup(pcs_free)]] size_t *offsets = PCS_NEW(size_t, (ranks * members));
    [[gnu::cleanup(pcs_free)]] double *members_s = PCS_NEW(double, members);

    allocate(log, PCS_NEW(double, (size_t)ranks * table->steps), ranks, table->steps);
    if (table->backward_shares)
        allocate_backward_shares(log);
    log->barriers = table->barriers;
    for (int i = 0; i < ranks * members; i++)
        offsets[i] =
            (size_t)pcs_job_layout_rank(layout, i / members, i % members) * table->rank_stride;
    for (uint32_t t = 0; t < log->steps; t++) {
        combine_step(log, t, table, layout, offsets, members_s);
        if (log->backward_shares)
            combine_backward_shares(log, t, table, (size_t)members, offsets);
    }
}

void pcs_step_log_init(struct pcs_step_log *log, const struct pcs_time_table *table,
                       const struct pcs_job_layout *layout, int ranks)
{
    struct pcs_time_table work = *table;
    struct pcs_step_log undelayed;

    combine(log, table, layout, ranks);
    if (!table->delay_s)
        return;
    work.delay_s = NULL;
    combine(&undelayed, &work, layout, ranks);
    log->undelayed_s = undelayed.times_s;
    free(undelayed.at);
    log->has_delays = pcs_job_layout_members(layout) == 1;
    if (!log->has_delays)
        return;
    allocate_backward_shares(log);
    for (size_t i = 0; i < (size_t)ranks * log->steps; i++)
        log->backward_shares[i] =
            log->times_s[i] > 0 ? (float)(log->undelayed_s[i] / log->times_s[i]) : 1;
}

/* @return the mean backward pass among the times that a repair has changed, or among the others */
static double mean_backward_s(const struct pcs_step_log *original, const double *repaired_s,
                              size_t first, size_t stride, bool is_changed)
{
    double sum_s = 0, n = 0;

    for (size_t i = first; i < (size_t)original->ranks * original->steps; i += stride) {
        if ((repaired_s[i] != original->times_s[i]) == is_changed) {
            sum_s += original->backward_shares[i] * original->times_s[i];
            n++;
        }
    }
    return sum_s / fmax(n, 1);
}

/* A repair first shortens a rank's backward passes to those of the others, and then its pauses. */
static void repair_backward_shares(struct pcs_step_log *log, const struct pcs_step_log *original)
{
    const size_t ranks = (size_t)log->ranks;
    const double usual_s = mean_backward_s(original, log->times_s, 0, 1, false);

    allocate_backward_shares(log);
    for (size_t r = 0; r < ranks; r++) {
        const double own_s = mean_backward_s(original, log->times_s, r, ranks, true);
        const double kept = own_s > usual_s ? usual_s / own_s : 1;
        for (size_t i = r; i < ranks * log->steps; i += ranks) {
            const double old_s = original->backward_shares[i] * original->times_s[i];
            const double new_s = fmax(old_s - original->times_s[i] + log->times_s[i], kept * old_s);
            log->backward_shares[i] =
                new_s < log->times_s[i] ? (float)(new_s / log->times_s[i]) : 1;
        }
    }
}

void pcs_step_log_init_repaired(struct pcs_step_log *log, const struct pcs_step_log *original,
                                double *times_s)
{
    const size_t ranks = (size_t)original->ranks;

    allocate(log, times_s, original->ranks, original->steps);
    log->has_delays = original->has_delays;
    for (size_t t = 0; t < log->steps; t++) {
        log->at[t].load = pcs_step_load_of(&times_s[t * ranks], ranks);
        log->at[t].balance = 1;
    }
    if (original->backward_shares)
        repair_backward_shares(log, original);
}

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

void pcs_step_log_break_ties(struct pcs_step_log *log)
{
    const size_t steps = MIN(log->steps, howmany(TIMES_SAMPLED, (size_t)log->ranks));
    [[gnu::cleanup(pcs_free)]] double *sorted_s = PCS_NEW(double, steps *(size_t)log->ranks);

    log->rounding_s = find_digit_s(log, steps, sorted_s);
    if (log->rounding_s > 0)
        add_noise(log, log->rounding_s);
}

void pcs_step_log_add_copies(struct pcs_step_log *log, int job_ranks)
{
    const size_t ranks = (size_t)log->ranks, bytes = ranks * log->steps * sizeof *log->times_s;

    log->job_ranks = job_ranks;
    if (job_ranks == log->ranks)
        return;
    double *times_s = memcpy(pcs_or_exit(malloc(bytes)), log->times_s, bytes);
    if (pcs_copies_init(&log->copies, times_s, log->ranks, log->steps) < 0)
        pcs_exit_without_memory();
    for (size_t t = 0; t < log->steps; t++) {
        const double *copied_s = &log->copies.times_s[t * ranks];
        log->at[t].copy = pcs_step_load_of(copied_s, ranks);
        log->at[t].last_copy = pcs_step_load_of(copied_s, (size_t)job_ranks % ranks);
    }
}

/* Tukey's fence for far outliers, but at least a tenth above the upper quartile. */
static double find_fence(const struct pcs_step_log *log, size_t rank)
{
    const size_t n = log->steps < STEPS_SAMPLED ? log->steps : STEPS_SAMPLED;
    double times_s[STEPS_SAMPLED];

    for (size_t i = 0; i < n; i++)
        times_s[i] = log->times_s[i * log->steps / n * (size_t)log->ranks + rank];
    const double low_s = gsl_stats_select(times_s, 1, n, n / 4);
    const double high_s = gsl_stats_select(times_s, 1, n, 3 * n / 4);
    return high_s + fmax(3 * (high_s - low_s), 0.1 * high_s);
}

void pcs_step_log_find_pauses(struct pcs_step_log *log)
{
    const size_t ranks = (size_t)log->ranks;
    double *fences_s = PCS_NEW(double, ranks);
    bool has_pause = false;

    for (size_t r = 0; r < ranks; r++)
        fences_s[r] = find_fence(log, r);
    for (size_t t = 0; t < log->steps && !has_pause; t++)
        for (size_t r = 0; r < ranks; r++)
            has_pause |= log->times_s[t * ranks + r] > fences_s[r];
    if (has_pause)
        log->pause_above_s = fences_s;
    else
        free(fences_s);
}

double *pcs_step_log_by_rank(const struct pcs_step_log *log)
{
    return pcs_or_exit(pcs_times_transpose(log->times_s, log->steps, (size_t)log->ranks));
}

void pcs_step_log_fini(struct pcs_step_log *log)
{
    free(log->times_s);
    free(log->undelayed_s);
    free(log->at);
    pcs_copies_fini(&log->copies);
    free(log->pause_above_s);
    free(log->backward_shares);
    *log = (struct pcs_step_log){};
}
