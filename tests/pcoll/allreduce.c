/*
 * Sums of every schedule are exact, and those of doubles have the same bits on all ranks.
 */
#include <stdlib.h>
#include <string.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include "sim/pcoll/net/engine.h"
#include "tests/helpers/ranks.h"

static const struct pcoll_costs IDEAL = {0};

static void check(enum pcoll_status status)
{
    cr_assert(eq(int, status, PCOLL_OK), "%s", pcoll_status_text(status));
}

static struct pcoll_spec sync_spec(enum pcoll_schedule_kind schedule, size_t count,
                                   enum pcoll_type type, uint32_t steps)
{
    return (struct pcoll_spec){
        .core = {.waits_for_all = true, .max_staleness = PCOLL_UNBOUNDED, .steps = steps},
        .schedule = schedule,
        .count = count,
        .type = type};
}

/* ---- sums -------------------------------------------------------------------------------------
 */

/* Fewer elements than ranks, as many, and blocks that do not travel unasked. */
#define COUNTS 7

static void counts_of(int ranks, size_t counts[COUNTS])
{
    const size_t p = (size_t)ranks;
    const size_t all[COUNTS] = {0, 1, p - 1, p, p + 1, 1000, 2500};
    memcpy(counts, all, sizeof all);
}

/* Big, -big and tiny: a sum that depends on the order shows different bits. */
static double double_of(int rank, size_t i)
{
    return ((rank + (int)i) % 3 - 1) * 1e30 + 1.0 / (rank + 3 + (double)i);
}

static int64_t integer_of(int rank, int step, size_t i)
{
    return (int64_t)(rank + 1) * 1000003 * (step + 1) - (int64_t)i * 17;
}

static int64_t sum_of_integers(int ranks, int step, size_t i)
{
    return (int64_t)ranks * (ranks + 1) / 2 * 1000003 * (step + 1) - (int64_t)i * 17 * ranks;
}

struct sums_case {
    enum pcoll_schedule_kind schedule;
    size_t count;
    bool posted; /* two collectives at a time, whose rounds are the helper's; else one after the
                    other, by blocking calls, which need no helper */
};

static void check_integers(struct pcoll_host *host, const struct sums_case *c, int step,
                           const int64_t *in, const int64_t *out)
{
    const int ranks = pcoll_host_ranks(host);
    int64_t *sum = calloc(c->count + 1, sizeof *sum);
    ranks_sum_integers(host, in, sum, c->count);
    for (size_t i = 0; i < c->count; i++)
        cr_assert(out[i] == sum_of_integers(ranks, step, i) && out[i] == sum[i],
                  "P=%d schedule=%d n=%zu rank %d, element %zu", ranks, (int)c->schedule, c->count,
                  pcoll_host_rank(host), i);
    free(sum);
}

static void sums_of_one(struct pcoll_host *host, const struct sums_case *c)
{
    const int rank = pcoll_host_rank(host), ranks = pcoll_host_ranks(host);
    int64_t *in = calloc(c->count + 1, sizeof *in), *out = calloc(c->count + 1, sizeof *out);
    double *din = calloc(c->count + 1, sizeof *din), *dout = calloc(c->count + 1, sizeof *dout);
    struct pcoll_engine *engine;
    struct pcoll_allreduce *integers, *doubles;
    struct pcoll_outcome outcome;
    check(pcoll_engine_create(host, &IDEAL, &engine));
    struct pcoll_spec spec = sync_spec(c->schedule, c->count, PCOLL_INT64, 2);
    spec.posted = c->posted;
    check(pcoll_engine_add(engine, &spec, &integers));
    spec.type = PCOLL_FLOAT64;
    check(pcoll_engine_add(engine, &spec, &doubles));
    check(pcoll_engine_start(engine));
    for (int step = 0; step < 2; step++) {
        for (size_t i = 0; i < c->count; i++) {
            in[i] = integer_of(rank, step, i);
            din[i] = double_of(rank, i);
        }
        if (c->posted) {
            check(pcoll_allreduce_post(integers, in));
            check(pcoll_allreduce_post(doubles, din));
            check(pcoll_allreduce_wait(integers, out, &outcome));
        } else {
            cr_assert(eq(int, pcoll_allreduce_post(integers, in), PCOLL_EARGUMENT));
            check(pcoll_allreduce_call(integers, in, out, &outcome));
        }
        cr_assert(eq(u32, outcome.newest_round, (uint32_t)step));
        cr_assert(eq(u32, outcome.fresh, (uint32_t)ranks));
        if (c->posted)
            check(pcoll_allreduce_wait(doubles, dout, &outcome));
        else
            check(pcoll_allreduce_call(doubles, din, dout, &outcome));
        check_integers(host, c, step, in, out);
        ranks_assert_same(host, dout, c->count * sizeof *dout, "doubles");
    }
    check(pcoll_engine_finish(engine));
    free(in);
    free(out);
    free(din);
    free(dout);
}

static void sums(void *argument, struct pcoll_host *host)
{
    size_t counts[COUNTS];
    (void)argument;
    counts_of(pcoll_host_ranks(host), counts);
    for (int schedule = 0; schedule < PCOLL_SCHEDULE_LAST; schedule++)
        for (int i = 0; i < COUNTS; i++)
            for (int posted = 0; posted < 2; posted++) {
                const struct sums_case c = {(enum pcoll_schedule_kind)schedule, counts[i], posted};
                sums_of_one(host, &c);
            }
}

#define SUMS(suite, least, most)                                                                   \
    Test(suite, sums_of_##least##_to_##most)                                                       \
    {                                                                                              \
        ranks_run_each(least, most, sums, NULL);                                                   \
    }
SUMS(allreduce, 1, 1)
SUMS(allreduce, 2, 2)
SUMS(allreduce, 3, 3)
SUMS(allreduce, 4, 5)
SUMS(allreduce, 6, 7)
SUMS(allreduce, 8, 8)
SUMS(allreduce, 9, 12)
SUMS(allreduce_long, 13, 24)
SUMS(allreduce_long, 25, 33)
SUMS(allreduce_long, 34, 64)
