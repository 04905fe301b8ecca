/*
 * Rounds on any MPI, under random sleeps: no hang, each round once, sums equal to MPI_Allreduce's,
 * no gradient lost or counted twice.
 *
 *   mpiexec -n P rounds [REPETITIONS [STEPS [MEAN_DELAY_US]]]
 *
 * Every kind runs in one start of the program. The application makes MPI calls of its own
 * meanwhile.
 */
#include <stdio.h>
#include <stdlib.h>

#include <mpi.h>

#include "sim/machine/mpi/host.h"
#include "sim/pcoll/draws.h"
#include "sim/pcoll/net/engine.h"
#include "workloads/distribution.h"

struct kind {
    const char *name;
    struct pcoll_core_settings core; /* steps and flush are added */
    double grace_s;
    bool is_posted; /* post and wait, so that the helper does everything */
};

#define ALL 1000 /* ranks: as many as there are */

static const struct kind kinds[] = {
    {.name = "solo", .core = {.drawn_n = ALL, .arrivals_n = 1}},
    {.name = "solo, posted", .core = {.drawn_n = ALL, .arrivals_n = 1}, .is_posted = true},
    {.name = "solo, bounded", .core = {.drawn_n = ALL, .arrivals_n = 1, .max_staleness = 2}},
    {.name = "majority", .core = {.drawn_n = 1, .arrivals_n = 1}},
    {.name = "majority, now and then all",
     .core = {.drawn_n = 1, .arrivals_n = 1, .sync_period = 5}},
    {.name = "quorum, first of 3", .core = {.drawn_n = 3, .arrivals_n = 1}},
    {.name = "quorum, last of 3", .core = {.drawn_n = 3, .arrivals_n = 3}},
    {.name = "quorum with grace",
     .core = {.drawn_n = ALL, .arrivals_n = 2, .grace = PCOLL_GRACE_FROM_ENOUGH},
     .grace_s = 2e-4},
    {.name = "sync", .core = {.waits_for_all = true}},
    {.name = "sync, posted", .core = {.waits_for_all = true}, .is_posted = true},
};

static void require(bool holds, const struct pcoll_host *host, const struct kind *kind,
                    const char *what)
{
    if (holds)
        return;
    fprintf(stderr, "rank %d of %d: %s: FAILED: %s\n", pcoll_host_rank(host),
            pcoll_host_ranks(host), kind->name, what);
    MPI_Abort(MPI_COMM_WORLD, 1);
}

/* MPI_Allreduce, which would keep a core busy that others need. */
static void sum_all(struct pcoll_host *host, const void *own, void *all, int n, MPI_Datatype type)
{
    MPI_Request request;
    int is_over = 0;
    MPI_Iallreduce(own, all, n, type, MPI_SUM, MPI_COMM_WORLD, &request);
    while (!is_over) {
        MPI_Test(&request, &is_over, MPI_STATUS_IGNORE);
        pcoll_host_charge(host, 20e-6);
    }
}

/* ---- what a rank puts in, and what the collective says about it --------------------------------
 */

#define ELEMENTS 300

static int64_t value_of(int rank, uint32_t step, int element)
{
    return ((int64_t)(rank + 1) * 1000000 + step) * (element + 1);
}

struct account {
    int rank;
    uint32_t completed;                 /* rounds */
    uint32_t taken;                     /* gradients */
    int32_t *own_fresh, *counted_fresh; /* of each round */
    bool is_in_order;
};

static void taken(void *context, uint32_t round, uint32_t first, uint32_t end)
{
    struct account *a = context;
    a->is_in_order = a->is_in_order && first == a->taken;
    a->taken = end;
    a->own_fresh[round] = first < end && end == round + 1;
}

static void completed(void *context, uint32_t round, uint32_t fresh, uint32_t stale)
{
    struct account *a = context;
    (void)stale;
    a->is_in_order = a->is_in_order && round == a->completed;
    a->counted_fresh[round] = (int32_t)fresh;
    a->completed++;
}

/* ---- a run ------------------------------------------------------------------------------------
 */

static int least(int a, int b)
{
    return a < b ? a : b;
}

struct run {
    const struct kind *kind;
    struct pcoll_host *host;
    struct pcoll_allreduce *collective;
    uint32_t steps;
    struct pcs_delay *delay;
    int64_t sum[ELEMENTS]; /* of all that was returned */
};

static void add(struct run *run, const int64_t *out)
{
    for (int i = 0; i < ELEMENTS; i++)
        run->sum[i] += out[i];
}

static void make_step(struct run *run, uint32_t step)
{
    int64_t in[ELEMENTS], out[ELEMENTS], expected[ELEMENTS];
    struct pcoll_outcome outcome;
    const bool is_sync = run->kind->core.waits_for_all;
    for (int i = 0; i < ELEMENTS; i++)
        in[i] = value_of(pcoll_host_rank(run->host), step, i);
    pcoll_host_charge(run->host, pcs_delay_next(run->delay, 0, 0));
    enum pcoll_status status = run->kind->is_posted
                                   ? pcoll_allreduce_post(run->collective, in)
                                   : pcoll_allreduce_call(run->collective, in, out, &outcome);
    require(status == PCOLL_OK, run->host, run->kind, pcoll_status_text(status));
    if (is_sync) /* beside the helper, if it is posted */
        sum_all(run->host, in, expected, ELEMENTS, MPI_INT64_T);
    if (run->kind->is_posted)
        status = pcoll_allreduce_wait(run->collective, out, &outcome);
    require(status == PCOLL_OK, run->host, run->kind, pcoll_status_text(status));
    require(outcome.newest_round >= step, run->host, run->kind, "an answer came before its round");
    for (int i = 0; i < ELEMENTS && is_sync; i++)
        require(out[i] == expected[i], run->host, run->kind, "the sum is not MPI_Allreduce's");
    add(run, out);
}

/* All that was put in comes back, on every rank. */
static void check_sums(const struct run *run)
{
    int64_t own[ELEMENTS] = {0}, all[ELEMENTS];
    for (uint32_t t = 0; t < run->steps; t++)
        for (int i = 0; i < ELEMENTS; i++)
            own[i] += value_of(pcoll_host_rank(run->host), t, i);
    sum_all(run->host, own, all, ELEMENTS, MPI_INT64_T);
    for (int i = 0; i < ELEMENTS; i++)
        require(run->sum[i] == all[i], run->host, run->kind,
                "the returned sums are not what was put in");
}

/* @return ranks that were on time, of all rounds */
static int64_t check_account(const struct run *run, const struct account *a)
{
    int64_t total = 0;
    int32_t *fresh = calloc(run->steps + 1, sizeof *fresh);
    sum_all(run->host, a->own_fresh, fresh, (int)run->steps, MPI_INT32_T);
    require(a->is_in_order && a->completed == run->steps + 1, run->host, run->kind,
            "a round did not run once and in its place");
    require(a->taken == run->steps, run->host, run->kind, "a gradient was not taken");
    for (uint32_t r = 0; r < run->steps; r++) {
        require(a->counted_fresh[r] == fresh[r], run->host, run->kind,
                "the collective counts other participants than there were");
        total += fresh[r];
    }
    free(fresh);
    return total;
}

/* @return ranks that were on time, in a round on average */
static double run_kind(struct pcoll_host *host, const struct kind *kind, uint32_t steps,
                       double delay_s, uint64_t seed)
{
    const int rank = pcoll_host_rank(host), ranks = pcoll_host_ranks(host);
    const struct pcs_delay_spec law = {.distribution = &pcs_exponential, .parameters = {delay_s}};
    struct run run = {.kind = kind, .host = host, .steps = steps};
    struct account account = {.rank = rank, .is_in_order = true};
    struct pcoll_spec spec = {
        .core = kind->core,
        .grace_s = kind->grace_s,
        .schedule = PCOLL_RECURSIVE_DOUBLING,
        .count = ELEMENTS,
        .type = PCOLL_INT64,
        .posted = kind->is_posted,
        .result = PCOLL_RESULT_CUMULATIVE,
        .draw = pcoll_draws_role,
        .observer = {.context = &account, .taken = taken, .completed = completed}};
    spec.core.drawn_n = least(spec.core.drawn_n, ranks);
    spec.core.arrivals_n = least(spec.core.arrivals_n, spec.core.drawn_n);
    spec.core.steps = steps;
    spec.core.flush = true;
    if (spec.core.max_staleness == 0)
        spec.core.max_staleness = PCOLL_UNBOUNDED;
    struct pcoll_draws *draws =
        spec.core.waits_for_all ? NULL : pcoll_draws_create(seed, ranks, spec.core.drawn_n);
    spec.draw_context = draws;
    account.own_fresh = calloc(steps + 1, sizeof *account.own_fresh);
    account.counted_fresh = calloc(steps + 1, sizeof *account.counted_fresh);
    run.delay = pcs_delay_create(&law, seed, PCS_PURPOSE_DELAY, rank, ranks);

    struct pcoll_engine *engine = NULL;
    const struct pcoll_costs costs = {0};
    enum pcoll_status status = pcoll_engine_create(host, &costs, &engine);
    if (status == PCOLL_OK)
        status = pcoll_engine_add(engine, &spec, &run.collective);
    if (status == PCOLL_OK)
        status = pcoll_engine_start(engine);
    require(status == PCOLL_OK, host, kind, pcoll_status_text(status));
    for (uint32_t t = 0; t < steps; t++)
        make_step(&run, t);
    int64_t rest[ELEMENTS];
    struct pcoll_outcome outcome;
    status = pcoll_allreduce_flush(run.collective, rest, &outcome);
    require(status == PCOLL_OK, host, kind, pcoll_status_text(status));
    add(&run, rest);
    status = pcoll_engine_finish(engine);
    require(status == PCOLL_OK, host, kind, pcoll_status_text(status));
    check_sums(&run);
    const int64_t fresh = check_account(&run, &account);
    free(account.own_fresh);
    free(account.counted_fresh);
    pcoll_draws_destroy(draws);
    pcs_delay_destroy(run.delay);
    return (double)fresh / steps;
}

__attribute__((visibility("default"))) int main(int argc, char *argv[]);

int main(int argc, char *argv[])
{
    int threads;
    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    const int repetitions = argc > 1 ? atoi(argv[1]) : 1;
    const uint32_t steps = argc > 2 ? (uint32_t)atoi(argv[2]) : 20;
    const double delay_s = argc > 3 ? 1e-6 * atof(argv[3]) : 300e-6;
    struct pcoll_host *host = NULL;
    enum pcoll_status status = pcs_mpi_host_create(MPI_COMM_WORLD, &host);
    if (status != PCOLL_OK) {
        fprintf(stderr, "FAILED: %s\n", pcoll_status_text(status));
        MPI_Abort(MPI_COMM_WORLD, 1);
    }
    const int kinds_n = (int)(sizeof kinds / sizeof *kinds);
    for (int k = 0; k < kinds_n; k++) {
        double fresh = 0;
        for (int i = 0; i < repetitions; i++)
            fresh += run_kind(host, &kinds[k], steps, delay_s, (uint64_t)i + 1);
        if (pcoll_host_rank(host) == 0)
            printf("%s: %.2f of %d ranks on time\n", kinds[k].name, fresh / repetitions,
                   pcoll_host_ranks(host));
    }
    if (pcoll_host_rank(host) == 0)
        printf("all sums right, each round once\n");
    pcs_mpi_host_destroy(host);
    MPI_Finalize();
    return 0;
}
