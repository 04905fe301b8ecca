/*
 * The copies of the distribution `trace`, and the waiting that shifted copies invent.
 */
#include <criterion/criterion.h>
#include <criterion/new/assert.h>
#include <math.h>
#include <pthread.h>
#include <stdcountof.h>
#include <stdlib.h>

#include <gsl/gsl_randist.h>
#include <gsl/gsl_statistics_double.h>

#include "sim/tools/compare/steps/sequence.h"
#include "workloads/distribution.h"
#include "workloads/distributions/sample.h"
#include "workloads/table.h"

#define RANKS 8
#define JOB_RANKS 128

/* Each step has a lognormal level around 400 ms, and each rank has its own noise on top. */
static struct pcs_delay_spec draw_trace(uint64_t seed, uint32_t steps, double common, double own)
{
    struct pcs_delay_spec trace = {.distribution = &pcs_trace,
                                   .table = pcs_delay_table_create_trace(RANKS, steps)};
    gsl_rng *rng = pcs_stream_create(seed, PCS_PURPOSE_COMPUTE, 0);

    for (size_t t = 0; t < steps; t++) {
        const double level_s = 0.4 * exp(common * gsl_ran_ugaussian(rng));
        for (size_t r = 0; r < RANKS; r++)
            trace.table->values[r * steps + t] = level_s * exp(own * gsl_ran_ugaussian(rng));
    }
    gsl_rng_free(rng);
    pcs_delay_spec_add_cache(&trace);
    return trace;
}

static struct pcs_sample sample_of(const struct pcs_delay_spec *spec, uint64_t seed, int ranks,
                                   size_t steps)
{
    struct pcs_sample sample = {
        .spec = spec, .purpose = PCS_PURPOSE_COMPUTE, .seed = seed, .ranks = ranks};

    pcs_sample_draw(&sample, steps * (size_t)ranks);
    return sample;
}

/* A trace of the ranks 2 to 6 is replayed for longer than all passes of the sequence. */
struct replay {
    const struct pcs_delay_spec *trace;
    uint64_t seed;
    size_t differences;
};

static void *count_differences(void *context)
{
    enum { FIRST = 2, USED = 5, ALL = 203, STEPS = 1100 };
    struct replay *replay = context;
    const size_t n = replay->trace->table->steps;
    const struct pcs_time_table table = {
        replay->trace->table->values + FIRST * n, NULL, n, 1, (uint32_t)n, NULL, NULL};
    const struct pcs_job_layout layout = pcs_job_layout_flat(USED);
    struct pcs_delay_spec part = *replay->trace;
    struct pcs_step_log log;
    struct pcs_sequence sequence;
    double times_s[ALL];

    part.parameters[1] = FIRST;
    part.parameters[2] = FIRST + USED;
    pcs_step_log_init(&log, &table, &layout, USED);
    pcs_step_log_add_copies(&log, ALL);
    pcs_sequence_init(&sequence, &log, &(struct pcs_sequence_spec){.seed = replay->seed});
    const struct pcs_sample sample = sample_of(&part, replay->seed, ALL, STEPS);
    for (size_t t = 0; t < STEPS; t++) {
        pcs_sequence_times(&sequence, (uint32_t)t, times_s, NULL);
        for (size_t r = 0; r < ALL; r++)
            replay->differences += fabs(times_s[r] - sample.draws[t * ALL + r]) > 0;
    }
    free(sample.draws);
    pcs_sequence_fini(&sequence);
    pcs_step_log_fini(&log);
    return NULL;
}

Test(aligned, replays_the_times_of_compare_on_concurrent_threads)
{
    enum { THREADS = 4 };
    const uint32_t lengths[] = {1, 2, 37, 1000};

    for (size_t i = 0; i < countof(lengths); i++) {
        struct pcs_delay_spec trace = draw_trace(i, lengths[i], 0.2, 0.03);
        struct replay replays[THREADS];
        pthread_t threads[THREADS];

        for (size_t t = 5; t < lengths[i]; t += 9) /* the duty of rank 3 */
            trace.table->values[3 * (size_t)lengths[i] + t] += 2;
        for (size_t k = 0; k < RANKS * (size_t)lengths[i]; k++) /* pauses of all ranks */
            trace.table->values[k] += 5 * (k % lengths[i] % 11 == 3);
        trace.copies = PCS_COPIES_ALIGNED;
        for (size_t k = 0; k < THREADS; k++) {
            replays[k] = (struct replay){.trace = &trace, .seed = k % 3};
            cr_assert(zero(int, pthread_create(&threads[k], NULL, count_differences, &replays[k])));
        }
        for (size_t k = 0; k < THREADS; k++) {
            pthread_join(threads[k], NULL);
            cr_expect(zero(sz, replays[k].differences), "%u steps, thread %zu", lengths[i], k);
        }
        pcs_delay_spec_fini(&trace);
    }
}

Test(aligned, needs_no_cache)
{
    struct pcs_delay_spec trace = draw_trace(1, 37, 0.2, 0.03), bare = trace;
    struct replay replay = {.trace = &bare, .seed = 5};

    bare.cache = NULL;
    bare.copies = PCS_COPIES_ALIGNED;
    count_differences(&replay);
    cr_expect(zero(sz, replay.differences));
    pcs_delay_spec_fini(&trace);
}

/* The table is changed behind the back of the cache, so a second preparation would show. */
Test(aligned, prepares_a_trace_once)
{
    struct pcs_delay_spec trace = draw_trace(1, 1, 0, 0);

    trace.copies = PCS_COPIES_ALIGNED;
    free(sample_of(&trace, 1, 2 * RANKS, 1).draws);
    trace.table->values[0] = 7;
    const struct pcs_sample sample = sample_of(&trace, 2, 2 * RANKS, 1);
    cr_expect(epsilon_eq(dbl, sample.draws[0], 7, 1e-12));
    cr_expect(epsilon_eq(dbl, sample.draws[RANKS], 0.4, 1e-12));
    free(sample.draws);
    pcs_delay_spec_fini(&trace);
}
