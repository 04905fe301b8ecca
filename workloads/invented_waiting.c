/*
 * A copy contributes only its slowest rank to the slowest rank of the job, so a step costs one
 * operation per copy. Both methods are evaluated on the same sample of steps and shifts, which
 * cancels most of the sampling error in their difference.
 */
#include "workloads/invented_waiting.h"

#include <math.h>
#include <stdlib.h>
#include <sys/param.h>

#include <gsl/gsl_statistics_double.h>

#include "workloads/distribution.h"
#include "workloads/distributions/aligned.h"
#include "workloads/distributions/exact/marginal.h"
#include "workloads/table.h"

/* The sample has at least this many steps of copies, in total and per step of the log. The second
 * limit makes sure that a single stall is seen. */
#define COPY_STEPS_MIN (1U << 16)
#define COPY_STEPS_PER_STEP 8U
/* It also has this many steps of the job, as far as they need no more steps of copies than this. */
#define JOB_STEPS 256U
#define COPY_STEPS_AFFORDABLE (1U << 21)

/* The time of the slowest rank under each method. */
struct slowest {
    double shifted_s, aligned_s;
};

/* The slowest ranks of the copies of one step of the log. */
struct copied_step {
    struct slowest whole, last; /* the last copy of the job may be incomplete */
};

struct estimate {
    struct pcs_copies copies;
    struct pcs_shifts shifts;
    struct copied_step *steps;
    gsl_rng *rng;
    /* The numbers of copies with different shifts. Shifted copies may draw the same shift. */
    uint32_t aligned_n, shifted_n;
    uint32_t next_shift;
};

static void find_slowest_copies(struct estimate *e, const struct pcs_delay_spec *trace, int ranks)
{
    const uint32_t n = e->copies.steps;
    const size_t measured = (size_t)e->copies.ranks, copies_n = (size_t)(ranks - 1) / measured;
    const size_t last = copies_n < n ? (size_t)ranks - copies_n * measured : measured;
    const double *first_s = pcs_trace_times(trace);

    for (size_t t = 0; t < n; t++) {
        const double *copied_s = &e->copies.times_s[t * measured];
        e->steps[t] = (struct copied_step){
            {gsl_stats_max(first_s + t, n, measured), gsl_stats_max(copied_s, 1, measured)},
            {gsl_stats_max(first_s + t, n, last), gsl_stats_max(copied_s, 1, last)}};
    }
    e->aligned_n = (uint32_t)MIN(copies_n, n - 1);
    e->shifted_n = (uint32_t)lround((n - 1) * (1 - pow(1 - 1.0 / n, (double)copies_n)));
}

/* Each call takes the next shifts, so that the sample averages over seeds. */
static struct slowest sample_step(struct estimate *e, uint32_t step)
{
    const uint32_t n = e->copies.steps;
    const double measured_s = e->steps[step].whole.shifted_s;
    struct slowest job = {measured_s, measured_s};

    for (uint32_t copy = 0; copy < e->aligned_n; copy++) {
        e->next_shift = e->next_shift + 1 < n ? e->next_shift + 1 : 1;
        const uint32_t source = pcs_shifts_source(&e->shifts, step, e->next_shift);
        const struct slowest *of = copy == 0 ? &e->steps[source].last : &e->steps[source].whole;
        const struct pcs_transfer transfer = pcs_copies_transfer(&e->copies, source, step);
        job.aligned_s = MAX(job.aligned_s, pcs_transfer_apply(&transfer, of->aligned_s));
        if (copy < e->shifted_n)
            job.shifted_s = MAX(job.shifted_s, of->shifted_s);
    }
    return job;
}

/* The mean of the measured ranks is exact; only what the copies add to it is sampled. */
static struct slowest average_steps(struct estimate *e)
{
    const uint32_t n = MAX(e->copies.steps, 1);
    const size_t copy_steps = MAX(COPY_STEPS_MIN, (size_t)COPY_STEPS_PER_STEP * n);
    const size_t copies_n = MAX(e->aligned_n, 1);
    const size_t job_steps = MIN(JOB_STEPS, COPY_STEPS_AFFORDABLE / copies_n);
    const size_t wanted = MAX(job_steps, copy_steps / copies_n);
    const size_t samples = wanted < n ? wanted : wanted - wanted % n;
    struct slowest mean = {0, 0};

    for (size_t i = 0; i < samples; i++) {
        const uint32_t step = (uint32_t)(samples < n ? gsl_rng_uniform_int(e->rng, n) : i % n);
        const struct slowest job = sample_step(e, step);
        mean.shifted_s += (job.shifted_s - e->steps[step].whole.shifted_s) / (double)samples;
        mean.aligned_s += (job.aligned_s - e->steps[step].whole.shifted_s) / (double)samples;
    }
    for (uint32_t step = 0; step < n; step++) {
        mean.shifted_s += e->steps[step].whole.shifted_s / n;
        mean.aligned_s += e->steps[step].whole.shifted_s / n;
    }
    return mean;
}

static struct slowest slowest_of_trace(const struct pcs_delay_spec *trace, int ranks)
{
    struct estimate e = {.steps = calloc(trace->table->steps, sizeof *e.steps),
                         .rng = pcs_stream_create(1, PCS_PURPOSE_TRACE_COPIES, 0)};
    struct slowest mean = {NAN, NAN};

    if (e.steps && e.rng && pcs_copies_init_trace(&e.copies, trace) == 0 &&
        pcs_shifts_init(&e.shifts, e.copies.steps, e.rng) == 0) {
        find_slowest_copies(&e, trace, ranks);
        mean = average_steps(&e);
    }
    pcs_shifts_fini(&e.shifts);
    pcs_copies_fini(&e.copies);
    gsl_rng_free(e.rng);
    free(e.steps);
    if (trace->copies == PCS_COPIES_ALIGNED)
        mean.shifted_s = mean.aligned_s;
    return mean;
}

/* The ranks of a trace are averaged directly, because its exact distribution sorts all times. */
static double mean_of(const struct pcs_delay_spec *spec, int ranks)
{
    bool lacks_memory = false;

    if (spec->distribution == &pcs_trace)
        return gsl_stats_mean(pcs_trace_times(spec), 1, (size_t)ranks * spec->table->steps);
    const double mean_s = pcs_marginal_moments(spec, ranks, 0, &lacks_memory).mean;
    return lacks_memory ? (double)NAN : fmax(mean_s, 0); /* 0 if it is unknown */
}

static struct slowest slowest_of(const struct pcs_delay_spec *spec, int ranks)
{
    const double factor = spec->distribution == &pcs_scale ? spec->parameters[0] : 1;
    struct slowest sum = {0, 0};

    if (pcs_trace_is_extended(spec, ranks))
        return slowest_of_trace(spec, ranks);
    if (pcs_delay_copied_steps(spec, ranks, PCS_COPIES_SHIFTED) +
                pcs_delay_copied_steps(spec, ranks, PCS_COPIES_ALIGNED) ==
            0 &&
        spec->distribution != &pcs_sum && spec->distribution != &pcs_scale) {
        sum.shifted_s = sum.aligned_s = mean_of(spec, ranks);
        return sum;
    }
    for (int i = 0; i < spec->of_n; i++) {
        const struct slowest term = slowest_of(&spec->of[i], pcs_delay_inner_ranks(spec, ranks));
        sum.shifted_s += factor * term.shifted_s;
        sum.aligned_s += factor * term.aligned_s;
    }
    return sum;
}

double pcs_delay_invented_waiting(const struct pcs_delay_spec *spec, int ranks)
{
    if (pcs_delay_copied_steps(spec, ranks, PCS_COPIES_SHIFTED) == 0)
        return 0;
    const struct slowest mean = slowest_of(spec, ranks);
    return mean.shifted_s <= mean.aligned_s ? 0 : mean.shifted_s / mean.aligned_s - 1;
}
