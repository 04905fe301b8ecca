#include "sim/tools/compare/steps/sequence.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "workloads/stream.h"

#define RESAMPLE_BLOCKS 10

static struct pcs_transfer transfer_of(const struct pcs_sequence *s, uint32_t position,
                                       uint32_t copy)
{
    const uint32_t source = s->order[pcs_shifts_source(&s->shifts, position, copy)];

    return pcs_copies_transfer(&s->log->copies, source,
                               s->shifts_levels ? source : s->order[position % s->pass_steps]);
}

static void add_load(struct pcs_step_load *sum, const struct pcs_transfer *transfer,
                     const struct pcs_step_load *load, double share)
{
    const double slowest_s = pcs_transfer_apply(transfer, load->slowest_s);

    sum->slowest_s = slowest_s > sum->slowest_s ? slowest_s : sum->slowest_s;
    sum->mean_s += share * pcs_transfer_apply(transfer, load->mean_s);
}

static struct pcs_step_load load_at(const struct pcs_sequence *s, uint32_t position)
{
    const struct pcs_step_log *log = s->log;
    const uint32_t whole = (uint32_t)(log->job_ranks / log->ranks);
    const double share = (double)log->ranks / log->job_ranks;
    struct pcs_step_load load = log->at[s->order[position % s->pass_steps]].load;

    load.mean_s *= share;
    for (uint32_t copy = 1; copy < whole; copy++) {
        const uint32_t period = pcs_shifts_period(&s->shifts, position);
        const struct pcs_transfer transfer = transfer_of(s, position, copy);
        const uint32_t equal = (whole - 1 - copy) / period + 1;
        add_load(&load, &transfer, &log->at[transfer.source].copy, equal * share);
        if (copy == period) /* Further copies repeat earlier ones. */
            break;
    }
    if (log->job_ranks % log->ranks > 0) {
        const struct pcs_transfer transfer = transfer_of(s, position, whole);
        add_load(&load, &transfer, &log->at[transfer.source].last_copy, 1 - whole * share);
    }
    load.mean_s = fmin(load.mean_s, load.slowest_s);
    return load;
}

static void add_slow_rank(struct pcs_sequence *s, size_t rank, double factor)
{
    const struct pcs_step_log *log = s->log;
    const size_t ranks = (size_t)log->ranks;

    for (uint32_t i = 0; i < s->steps; i++) {
        double time_s = log->times_s[s->order[i % s->pass_steps] * ranks + rank % ranks];
        if (rank >= ranks) {
            const struct pcs_transfer copy = transfer_of(s, i, (uint32_t)(rank / ranks));
            time_s =
                pcs_transfer_apply(&copy, log->copies.times_s[copy.source * ranks + rank % ranks]);
        }
        s->loads[i].slowest_s = fmax(s->loads[i].slowest_s, factor * time_s);
        s->loads[i].mean_s += (factor - 1) * time_s / log->job_ranks;
    }
}

static void draw_order(struct pcs_sequence *s, const struct pcs_sequence_spec *spec, gsl_rng *rng)
{
    const uint32_t n = s->pass_steps;
    uint32_t i = 0;

    for (uint64_t block = 1; block <= RESAMPLE_BLOCKS; block++) {
        const uint32_t shift = spec->is_resampled ? (uint32_t)gsl_rng_uniform_int(rng, n) : 0;
        for (; i < block * n / RESAMPLE_BLOCKS; i++) {
            const uint32_t step = (i + shift) % n;
            s->order[i] = step + (spec->omits_step && step >= spec->omitted_step);
        }
    }
}

static void draw_shifts(struct pcs_sequence *s, gsl_rng *rng)
{
    [[gnu::cleanup(pcs_free)]] uint8_t *groups = PCS_NEW(uint8_t, s->pass_steps);

    for (uint32_t i = 0; !s->shifts_levels && i < s->pass_steps; i++)
        groups[i] = s->log->copies.groups[s->order[i]];
    if (pcs_shifts_init(&s->shifts, groups, s->pass_steps, rng) < 0)
        pcs_exit_without_memory();
}

void pcs_sequence_init(struct pcs_sequence *s, const struct pcs_step_log *log,
                       const struct pcs_sequence_spec *spec)
{
    const uint32_t n = log->steps - spec->omits_step;
    const uint32_t steps = pcs_shifts_steps(n);

    *s = (struct pcs_sequence){.log = log,
                               .pass_steps = n,
                               .steps = steps,
                               .shifts_levels = spec->shifts_levels,
                               .is_balanced = spec->is_balanced,
                               .order = PCS_NEW(uint32_t, n),
                               .loads = PCS_NEW(struct pcs_step_load, steps)};
    gsl_rng *rng = pcs_or_exit(pcs_stream_create(spec->seed, PCS_PURPOSE_TRACE_COPIES, 0));
    draw_order(s, spec, rng);
    if (log->job_ranks > log->ranks)
        draw_shifts(s, rng);
    gsl_rng_free(rng);
    for (uint32_t i = 0; i < steps; i++)
        s->loads[i] = load_at(s, i);
    for (size_t r = 0; log->slowdowns && r < (size_t)log->job_ranks; r++)
        if (log->slowdowns[r] > 1)
            add_slow_rank(s, r, log->slowdowns[r]);
    for (uint32_t i = 0; i < steps; i++) {
        if (s->is_balanced)
            s->loads[i].slowest_s = s->loads[i].mean_s *= log->at[s->order[i % n]].balance;
        s->mean.slowest_s += s->loads[i].slowest_s / steps;
        s->mean.mean_s += s->loads[i].mean_s / steps;
    }
}

void pcs_sequence_fini(struct pcs_sequence *s)
{
    free(s->order);
    pcs_shifts_fini(&s->shifts);
    free(s->loads);
    *s = (struct pcs_sequence){};
}

/* A copy takes the share of the step whose time it repeats. */
static void split_as_recorded(const struct pcs_sequence *s, uint32_t position, double *times_s,
                              double *before_s)
{
    const struct pcs_step_log *log = s->log;
    const size_t ranks = (size_t)log->ranks, all = (size_t)log->job_ranks;

    for (size_t first = 0; first < all; first += ranks) {
        const uint32_t step = first == 0
                                  ? s->order[position % s->pass_steps]
                                  : transfer_of(s, position, (uint32_t)(first / ranks)).source;
        for (size_t r = 0; r < ranks && first + r < all; r++) {
            const double backward_s = times_s[first + r] * log->backward_shares[step * ranks + r];
            before_s[first + r] = times_s[first + r] - backward_s;
            times_s[first + r] = backward_s;
        }
    }
}

static void fill_times(const struct pcs_sequence *s, uint32_t position, double *times_s,
                       double *pauses_s)
{
    const struct pcs_step_log *log = s->log;
    const size_t ranks = (size_t)log->ranks, all = (size_t)log->job_ranks;
    uint32_t copy = 1;

    memcpy(times_s, &log->times_s[s->order[position % s->pass_steps] * ranks],
           ranks * sizeof *times_s);
    for (size_t first = ranks; first < all; first += ranks) {
        const struct pcs_transfer transfer = transfer_of(s, position, copy++);
        const double *source_s = &log->copies.times_s[transfer.source * ranks];
        for (size_t r = 0; r < ranks && first + r < all; r++)
            times_s[first + r] = pcs_transfer_apply(&transfer, source_s[r]);
    }
    if (pauses_s && log->backward_shares) {
        split_as_recorded(s, position, times_s, pauses_s);
        return;
    }
    for (size_t first = 0; pauses_s && first < all; first += ranks) {
        for (size_t r = 0; r < ranks && first + r < all; r++) {
            const double excess_s = times_s[first + r] - log->pause_above_s[r];
            pauses_s[first + r] = excess_s > 0 ? excess_s : 0;
            times_s[first + r] -= pauses_s[first + r];
        }
    }
}

/* A balanced step keeps its share of pauses, because they hide no communication. */
void pcs_sequence_times(const struct pcs_sequence *s, uint32_t position, double *times_s,
                        double *pauses_s)
{
    const size_t all = (size_t)s->log->job_ranks;

    position %= s->steps;
    fill_times(s, position, times_s, pauses_s);
    for (size_t r = 0; s->log->slowdowns && r < all; r++) {
        times_s[r] *= s->log->slowdowns[r];
        if (pauses_s)
            pauses_s[r] *= s->log->slowdowns[r];
    }
    if (!s->is_balanced)
        return;
    const double step_s = s->loads[position].mean_s, work_s = pcs_step_load_of(times_s, all).mean_s;
    const double pause_s = pauses_s ? pcs_step_load_of(pauses_s, all).mean_s : 0;
    const double share = pause_s > 0 ? pause_s / (pause_s + work_s) : 0;
    for (size_t r = 0; r < all; r++) {
        times_s[r] = step_s * (1 - share);
        if (pauses_s)
            pauses_s[r] = step_s * share;
    }
}

bool pcs_sequence_has_barrier(const struct pcs_sequence *s, uint32_t position)
{
    return s->log->barriers && s->log->barriers[s->order[position % s->steps % s->pass_steps]];
}

void pcs_sequence_slow_down(struct pcs_step_log *log, const struct pcs_sequence_spec *spec,
                            const double *factors)
{
    const size_t ranks = (size_t)log->job_ranks, n = ranks * log->steps;
    double *times_s = PCS_NEW(double, n);
    [[gnu::cleanup(pcs_free)]] double *before_s = PCS_NEW(double, ranks);
    float *shares = log->backward_shares ? PCS_NEW(float, n) : NULL;
    [[gnu::cleanup(pcs_sequence_fini)]] struct pcs_sequence s = {};

    pcs_sequence_init(&s, log, spec);
    for (uint32_t t = 0; t < log->steps; t++) {
        double *step_s = &times_s[t * ranks];
        fill_times(&s, t, step_s, shares ? before_s : NULL);
        for (size_t r = 0; r < ranks; r++) {
            const double whole_s = step_s[r] + before_s[r];
            if (shares && whole_s > 0)
                shares[t * ranks + r] = (float)(step_s[r] / whole_s);
            step_s[r] = factors[r] * whole_s;
        }
        log->at[t].load = pcs_step_load_of(step_s, ranks);
    }
    free(log->times_s);
    free(log->backward_shares);
    log->times_s = times_s;
    log->backward_shares = shares;
    log->ranks = log->job_ranks;
}
