#include "tests/tools/compare/random_jobs.h"

#include <stdcountof.h>
#include <stdlib.h>

#include <gsl/gsl_randist.h>

#include "workloads/stream.h"

#define MEDIAN_S 0.5
#define NODE_RANKS 8

#define PICK(rng, values) (values)[gsl_rng_uniform_int(rng, countof(values))]

static void draw_healthy(struct random_job *job, gsl_rng *rng)
{
    const enum background background = job->background;
    const double rate = gsl_ran_flat(rng, 0.002, 0.02);
    size_t phases[JOB_RANKS_MAX];
    bool has_episode[JOB_RANKS_MAX] = {false}, node_stalls = false;

    for (size_t r = 0; r < JOB_RANKS_MAX; r++)
        phases[r] = gsl_rng_uniform_int(rng, 40);
    for (size_t t = 0; t < job->steps; t++) {
        const double length =
            background == BACKGROUND_LENGTHS ? gsl_ran_lognormal(rng, 0, 0.25) : 1;
        for (size_t r = 0; r < job->ranks; r++) {
            const bool is_hit = gsl_ran_bernoulli(rng, has_episode[r] ? 0.9 : rate);
            node_stalls = r % NODE_RANKS == 0 ? is_hit : node_stalls;
            has_episode[r] = background == BACKGROUND_EPISODES && is_hit;
            const double added_s[BACKGROUNDS] = {
                [BACKGROUND_PAUSES] = is_hit ? gsl_ran_exponential(rng, 1) : 0,
                [BACKGROUND_COLLECTOR] = t % 40 == phases[r] ? 0.3 : 0,
                [BACKGROUND_CHECKPOINTS] = t % 50 == 49 ? 5 : 0,
                [BACKGROUND_NODE_STALLS] = node_stalls ? 1 : 0,
                [BACKGROUND_EPISODES] = is_hit ? 0.25 : 0};
            job->healthy_s[t * job->ranks + r] =
                MEDIAN_S * length * gsl_ran_lognormal(rng, 0, job->sigma) + added_s[background];
        }
    }
}

/* A rank, a node, or several ranks. */
static void choose_faulty(struct random_job *job, gsl_rng *rng)
{
    const size_t kind = job->ranks >= 2 * (size_t)NODE_RANKS ? gsl_rng_uniform_int(rng, 4) : 0;
    const size_t size = kind == 1 ? NODE_RANKS : 1;
    const size_t n = kind == 2 ? 2 + gsl_rng_uniform_int(rng, 2) : 1;

    while (job->faulty_n < n * size) {
        const size_t first = size * gsl_rng_uniform_int(rng, job->ranks / size);
        for (size_t r = first; r < first + size; r++) {
            job->faulty_n += !job->is_faulty[r];
            job->is_faulty[r] = true;
        }
    }
}

static void inject(struct random_job *job, gsl_rng *rng)
{
    const double factor = gsl_ran_flat(rng, 1.2, 2.5), share = gsl_ran_flat(rng, 0.2, 0.8);
    const size_t period = job->steps / (4 + gsl_rng_uniform_int(rng, 7));

    for (size_t t = 0; t < job->steps; t++) {
        const bool is_slow[FAULTS] = {
            [FAULT_ALWAYS] = true,
            [FAULT_FROM_STEP] = (double)t >= (1 - share) * (double)job->steps,
            [FAULT_PERIODS] = (double)(t % period) < share * (double)period,
            [FAULT_SCATTERED] = gsl_ran_bernoulli(rng, share)};
        const double added_s[FAULTS] = {
            [FAULT_DUTY] = t % period == period - 1 ? share * MEDIAN_S * (double)period : 0,
            [FAULT_ADDED] = (factor - 1) * MEDIAN_S};
        for (size_t r = 0; r < job->ranks; r++) {
            const double time_s = job->healthy_s[t * job->ranks + r];
            job->faulty_s[t * job->ranks + r] =
                job->is_faulty[r]
                    ? time_s * (is_slow[job->fault] ? factor : 1) + added_s[job->fault]
                    : time_s;
        }
    }
}

struct random_job random_job_draw(int seed)
{
    static const size_t ranks[] = {4, 8, 16, 32, 32, 64, JOB_RANKS_MAX};
    static const size_t steps[] = {100, 200, 400, 600};
    static const double sigmas[] = {0.01, 0.02, 0.05, 0.1, 0.15, 0.3};
    gsl_rng *rng = pcs_stream_create((uint64_t)seed, PCS_PURPOSE_COMPUTE, 0);
    struct random_job job = {.background = (enum background)(seed % BACKGROUNDS),
                             .fault = (enum fault)(seed % FAULTS)};

    job.ranks = PICK(rng, ranks);
    job.steps = PICK(rng, steps);
    job.sigma = PICK(rng, sigmas);
    job.healthy_s = calloc(job.ranks * job.steps, sizeof *job.healthy_s);
    job.faulty_s = calloc(job.ranks * job.steps, sizeof *job.faulty_s);
    if (!job.healthy_s || !job.faulty_s)
        abort();
    draw_healthy(&job, rng);
    choose_faulty(&job, rng);
    inject(&job, rng);
    gsl_rng_free(rng);
    return job;
}

void random_job_fini(struct random_job *job)
{
    free(job->healthy_s);
    free(job->faulty_s);
}
