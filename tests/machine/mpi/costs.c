/*
 * What a helper costs that has nothing to do, and how long a call takes that nobody is late for.
 *
 *   mpiexec -n P costs [CALLS]
 *
 * Fails if an idle helper takes more than a tenth of a core. The call's time is only printed: it
 * depends on what else the machine does.
 */
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include <mpi.h>

#include "sim/machine/mpi/host.h"
#include "sim/pcoll/net/engine.h"

#define ELEMENTS 16 /* 64 bytes */
#define IDLE_S 1.0
#define CORE_MAX 0.1

static void check(enum pcoll_status status)
{
    if (status == PCOLL_OK)
        return;
    fprintf(stderr, "FAILED: %s\n", pcoll_status_text(status));
    MPI_Abort(MPI_COMM_WORLD, 1);
}

static struct pcoll_engine *start(struct pcoll_host *host, bool is_sync, uint32_t steps,
                                  struct pcoll_allreduce **collective)
{
    struct pcoll_engine *engine;
    const struct pcoll_costs costs = {0};
    const struct pcoll_spec spec = {.core = {.waits_for_all = is_sync,
                                             .drawn_n = pcoll_host_ranks(host),
                                             .arrivals_n = 1,
                                             .max_staleness = PCOLL_UNBOUNDED,
                                             .steps = steps},
                                    .schedule = PCOLL_RECURSIVE_DOUBLING,
                                    .count = ELEMENTS,
                                    .type = PCOLL_FLOAT32};
    check(pcoll_engine_create(host, &costs, &engine));
    check(pcoll_engine_add(engine, &spec, collective));
    check(pcoll_engine_start(engine));
    return engine;
}

static double cpu_s(void)
{
    struct timespec time;
    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &time);
    return (double)time.tv_sec + 1e-9 * (double)time.tv_nsec;
}

/* @return cores that the helper takes while the application sleeps */
static double measure_idle(struct pcoll_host *host)
{
    struct pcoll_allreduce *collective;
    struct pcoll_engine *engine = start(host, false, 0, &collective);
    pcoll_host_charge(host, IDLE_S / 10); /* others may still be starting */
    const double before_s = cpu_s(), begin_s = pcoll_host_now(host);
    pcoll_host_charge(host, IDLE_S);
    const double cores = (cpu_s() - before_s) / (pcoll_host_now(host) - begin_s);
    check(pcoll_engine_finish(engine));
    return cores;
}

static int ascending(const void *a, const void *b)
{
    const double difference = *(const double *)a - *(const double *)b;
    return (difference > 0) - (difference < 0);
}

/* @return seconds, the median */
static double measure_calls(struct pcoll_host *host, uint32_t calls)
{
    float in[ELEMENTS] = {1}, out[ELEMENTS];
    struct pcoll_allreduce *collective;
    struct pcoll_outcome outcome;
    double *times_s = calloc(calls, sizeof *times_s);
    struct pcoll_engine *engine = start(host, true, calls, &collective);
    for (uint32_t t = 0; t < calls; t++) {
        const double begin_s = pcoll_host_now(host);
        check(pcoll_allreduce_call(collective, in, out, &outcome));
        times_s[t] = pcoll_host_now(host) - begin_s;
    }
    check(pcoll_engine_finish(engine));
    qsort(times_s, calls, sizeof *times_s, ascending);
    const double median_s = times_s[calls / 2];
    free(times_s);
    return median_s;
}

int main(int argc, char *argv[])
{
    int threads;
    struct pcoll_host *host;
    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    check(pcs_mpi_host_create(MPI_COMM_WORLD, &host));
    const double cores = measure_idle(host);
    const double call_s = measure_calls(host, argc > 1 ? (uint32_t)atoi(argv[1]) : 1000);
    if (pcoll_host_rank(host) == 0)
        printf("idle helper: %.3f cores; sync call of %d bytes: median %.1f us\n", cores,
               (int)(ELEMENTS * sizeof(float)), 1e6 * call_s);
    if (cores > CORE_MAX)
        fprintf(stderr, "FAILED: an idle helper takes %.2f cores, more than %.1f\n", cores,
                CORE_MAX);
    pcs_mpi_host_destroy(host);
    MPI_Finalize();
    return cores > CORE_MAX;
}
