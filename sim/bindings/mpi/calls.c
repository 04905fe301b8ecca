/*
 * The steps and rests of an open vector.
 */
#include <string.h>

#include "sim/bindings/mpi/registry.h"

static struct pcoll_info describe(const struct pcoll *p, const struct pcoll_outcome *outcome)
{
    return (struct pcoll_info){.round = outcome->newest_round - p->rests,
                               .active = (int)outcome->fresh,
                               .late = (int)outcome->stale,
                               .mine = outcome->own_fresh,
                               .more = pcoll_engine_is_paused(p->engine)};
}

/* The program's struct may be shorter or longer than ours. */
static void write_info(const struct pcoll *p, struct pcoll_info ours, struct pcoll_info *info)
{
    if (!info)
        return;
    ours.next = pcoll_vector_next_step(p);
    memset(info, 0, p->info_size);
    memcpy(info, &ours, p->info_size < sizeof ours ? p->info_size : sizeof ours);
}

static void end_step(struct pcoll *p, const struct pcoll_outcome *outcome, struct pcoll_info *info)
{
    for (int i = 0; p->newest_step && i < p->buckets_n; i++)
        pcoll_allreduce_skip(p->buckets[i].collective, outcome->newest_round + 1);
    write_info(p, describe(p, outcome), info);
    pcoll_recording_end_step(p->recording);
}

PUBLIC int pcoll_next_step(const struct pcoll *p, uint32_t *step)
{
    const int status = step ? pcoll_begin_call(p) : PCOLL_ERR_ARGUMENT;
    if (status == PCOLL_SUCCESS)
        *step = pcoll_vector_next_step(p);
    return pcoll_report_refusal(p, __func__, status);
}

/* ---- posting --------------------------------------------------------------------------------- */

static bool is_in_place(const void *buffer)
{
    return buffer == MPI_IN_PLACE;
}

static int begin_posting(const struct pcoll *p, const void *input)
{
    const int status = pcoll_begin_call(p);
    if (status != PCOLL_SUCCESS)
        return status;
    if (!input || is_in_place(input))
        return input ? PCOLL_ERR_IN_PLACE : PCOLL_ERR_NULL_VECTOR;
    return pcoll_engine_is_paused(p->engine) ? PCOLL_ERR_PAUSED : pcoll_registry_note_step(p);
}

static size_t first_byte(const struct pcoll *p, int bucket)
{
    return p->buckets[bucket].first * p->element_bytes;
}

static void note_post(struct pcoll *p, int bucket)
{
    /* The call begins anew after a sleep, which thus is own time and no part of the timeout. */
    if (p->posted_n == 0 && pcoll_delays_begin_step(&p->delays, p->host, pcoll_vector_next_step(p)))
        (void)pcoll_begin_call(p);
    const uint32_t round = pcoll_allreduce_next_step(p->buckets[bucket].collective);
    pcoll_recording_note_post(p->recording, bucket, round, p->rests);
}

static int post_bucket(struct pcoll *p, int bucket, const void *part)
{
    note_post(p, bucket);
    const int status = pcoll_allreduce_post(p->buckets[bucket].collective, part);
    if (status == PCOLL_SUCCESS) {
        p->buckets[bucket].is_posted = true;
        p->posted_n++;
    }
    return pcoll_end_call(p, status);
}

static int post_all(struct pcoll *p, const char *vector)
{
    int status = p->posted_n > 0 ? PCOLL_ERR_NOT_WAITED : PCOLL_SUCCESS;
    for (int i = p->buckets_n - 1; i >= 0 && status == PCOLL_SUCCESS; i--)
        status = post_bucket(p, i, vector + first_byte(p, i));
    return status;
}

static int post_in_order(struct pcoll *p, int bucket, const void *part)
{
    const int status = begin_posting(p, part);
    if (status != PCOLL_SUCCESS)
        return status;
    if (p->posted_n == p->buckets_n)
        return PCOLL_ERR_NOT_WAITED;
    if (bucket < 0 || bucket >= p->buckets_n || p->buckets[bucket].is_posted ||
        (p->posted_n == 0 && bucket != p->buckets_n - 1))
        return PCOLL_ERR_BUCKET;
    return post_bucket(p, bucket, part);
}

PUBLIC int pcoll_post_bucket(struct pcoll *p, int bucket, const void *part)
{
    return pcoll_report_refusal(p, __func__, post_in_order(p, bucket, part));
}

PUBLIC int pcoll_post(struct pcoll *p, const void *vector)
{
    const int status = begin_posting(p, vector);
    return pcoll_report_refusal(p, __func__,
                                status == PCOLL_SUCCESS ? post_all(p, vector) : status);
}

/* ---- waiting --------------------------------------------------------------------------------- */

/* Fetch the result of each bucket. @p outcome is that of the bucket that is furthest behind. */
static int collect(struct pcoll *p, char *sum, struct pcoll_outcome *outcome)
{
    int status = PCOLL_SUCCESS;
    *outcome = (struct pcoll_outcome){.newest_round = UINT32_MAX};
    for (int i = p->buckets_n - 1; i >= 0; i--) {
        struct pcoll_outcome one;
        if (status == PCOLL_SUCCESS)
            status = pcoll_allreduce_wait(p->buckets[i].collective,
                                          sum ? sum + first_byte(p, i) : NULL, &one);
        if (status == PCOLL_SUCCESS && one.newest_round < outcome->newest_round)
            *outcome = one;
        p->buckets[i].is_posted = false;
    }
    p->posted_n = 0;
    return status;
}

static int wait_for_sum(struct pcoll *p, void *sum, struct pcoll_info *info)
{
    struct pcoll_outcome outcome;
    if (p->posted_n < p->buckets_n)
        return PCOLL_ERR_NOT_POSTED;
    const int status = collect(p, sum, &outcome);
    if (status == PCOLL_SUCCESS)
        end_step(p, &outcome, info);
    return pcoll_end_call(p, status);
}

PUBLIC int pcoll_wait(struct pcoll *p, void *sum, struct pcoll_info *info)
{
    const int status = is_in_place(sum) ? PCOLL_ERR_IN_PLACE : pcoll_begin_call(p);
    return pcoll_report_refusal(p, __func__,
                                status == PCOLL_SUCCESS ? wait_for_sum(p, sum, info) : status);
}

static int post_and_wait(struct pcoll *p, const void *vector, void *sum, struct pcoll_info *info)
{
    const void *input = is_in_place(vector) ? sum : vector;
    int status = is_in_place(sum) ? PCOLL_ERR_IN_PLACE : begin_posting(p, input);
    if (status != PCOLL_SUCCESS)
        return status;
    if (p->posted_n > 0 || p->buckets_n > 1 || p->timeout_s > 0) {
        status = post_all(p, input);
        return status == PCOLL_SUCCESS ? wait_for_sum(p, sum, info) : status;
    }
    /* The helper has no time to watch, so the caller runs the round itself if it can. */
    struct pcoll_outcome outcome;
    note_post(p, 0);
    status = pcoll_allreduce_call(p->buckets[0].collective, input, sum, &outcome);
    if (status == PCOLL_SUCCESS)
        end_step(p, &outcome, info);
    return pcoll_end_call(p, status);
}

PUBLIC int pcoll_sum(struct pcoll *p, const void *vector, void *sum, struct pcoll_info *info)
{
    return pcoll_report_refusal(p, __func__, post_and_wait(p, vector, sum, info));
}

/* ---- resting --------------------------------------------------------------------------------- */

static int begin_rest(struct pcoll *p)
{
    const int status = pcoll_begin_call(p);
    if (status != PCOLL_SUCCESS)
        return status;
    if (p->posted_n > 0)
        return PCOLL_ERR_NOT_WAITED;
    pcoll_registry_note_rest(p);
    return pcoll_end_call(p, pcoll_engine_begin_pause(p->engine));
}

PUBLIC int pcoll_pause(struct pcoll *p)
{
    return pcoll_report_refusal(p, __func__, begin_rest(p));
}

static int rest(struct pcoll *p, bool one_round, void *sum, struct pcoll_info *info)
{
    struct pcoll_outcome outcome;
    int status = is_in_place(sum) ? PCOLL_ERR_IN_PLACE : begin_rest(p);
    if (status != PCOLL_SUCCESS)
        return status;
    status = one_round ? pcoll_engine_pass(p->engine) : pcoll_engine_pause(p->engine);
    if (status == PCOLL_SUCCESS)
        status = collect(p, sum, &outcome);
    if (status != PCOLL_SUCCESS)
        return pcoll_end_call(p, status);
    const struct pcoll_info ours = describe(p, &outcome);
    if (!ours.more)
        p->rests++;
    write_info(p, ours, info);
    return pcoll_end_call(p, PCOLL_SUCCESS);
}

PUBLIC int pcoll_rest(struct pcoll *p, void *sum)
{
    return pcoll_report_refusal(p, __func__, rest(p, false, sum, NULL));
}

PUBLIC int pcoll_drain(struct pcoll *p, void *sum, struct pcoll_info *info)
{
    return pcoll_report_refusal(p, __func__, rest(p, p && p->in_order, sum, info));
}
