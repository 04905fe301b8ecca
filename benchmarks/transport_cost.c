/*
 * transport_cost RULE BYTES BUCKETS CALLS DELAY_MS: the last rank sleeps for the delay before each
 * call. RULE is a rule of libpcoll, or mpi for MPI_Allreduce. benchmarks/transports.sh runs it.
 *
 * It prints the median milliseconds from the end of the delay until all ranks have returned, and
 * the percentages of a core that the first and the last rank use during the delay.
 */
#include <pcoll.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { WARMUP_CALLS = 3, CALLS_MAX = 1000 };

struct job {
    bool is_last;
    size_t count;
    long delay_ms;
    float *input, *sum;
    struct pcoll *sums;
    double delay_cpu_s; /* The total over all delays. */
};

static void require(bool holds, const char *message)
{
    if (!holds) {
        fprintf(stderr, "transport_cost: %s\n", message);
        abort();
    }
}

static void check(int status)
{
    require(status == 0, pcoll_error(status));
}

static void *spend_delay(void *argument)
{
    struct job *job = argument;
    const clock_t start = clock();
    nanosleep(&(struct timespec){job->delay_ms / 1000, job->delay_ms % 1000 * 1000000}, NULL);
    job->delay_cpu_s += (double)(clock() - start) / CLOCKS_PER_SEC;
    return NULL;
}

/* On a rank that waits, a further thread reads the processor time at the end of the delay. */
static double time_call_ms(struct job *job)
{
    pthread_t observer;
    const bool waits = job->delay_ms > 0 && !job->is_last;
    MPI_Barrier(MPI_COMM_WORLD);
    const double start_s = MPI_Wtime();
    if (waits)
        require(pthread_create(&observer, NULL, spend_delay, job) == 0, "cannot start a thread");
    else if (job->delay_ms > 0)
        spend_delay(job);
    if (job->sums)
        check(pcoll_sum(job->sums, job->input, job->sum, NULL));
    else
        MPI_Allreduce(job->input, job->sum, (int)job->count, MPI_FLOAT, MPI_SUM, MPI_COMM_WORLD);
    const double elapsed_ms = 1e3 * (MPI_Wtime() - start_s) - (double)job->delay_ms;
    if (waits)
        pthread_join(observer, NULL);
    return elapsed_ms;
}

static int compare_times(const void *a, const void *b)
{
    return (*(const double *)a > *(const double *)b) - (*(const double *)a < *(const double *)b);
}

static void measure(struct job *job, int calls)
{
    double own_ms[CALLS_MAX], longest_ms[CALLS_MAX];
    const long delay_ms = job->delay_ms;
    job->delay_ms = 0;
    for (int i = 0; i < WARMUP_CALLS; i++)
        time_call_ms(job);
    job->delay_ms = delay_ms;
    for (int i = 0; i < calls; i++)
        own_ms[i] = time_call_ms(job);
    MPI_Allreduce(own_ms, longest_ms, calls, MPI_DOUBLE, MPI_MAX, MPI_COMM_WORLD);
    qsort(longest_ms, (size_t)calls, sizeof *longest_ms, compare_times);
    const double percent = delay_ms > 0 ? 1e5 * job->delay_cpu_s / (double)(calls * delay_ms) : 0;
    double first_percent = percent;
    MPI_Bcast(&first_percent, 1, MPI_DOUBLE, 0, MPI_COMM_WORLD);
    if (job->is_last)
        printf("%.4f %.1f %.1f\n", longest_ms[calls / 2], first_percent, percent);
}

int main(int argc, char *argv[])
{
    int rank, ranks, threads;
    require(argc == 6, "give RULE BYTES BUCKETS CALLS DELAY_MS");
    MPI_Init_thread(NULL, NULL, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    MPI_Comm_size(MPI_COMM_WORLD, &ranks);
    const struct pcoll_options options = {.rule = argv[1],
                                          .buckets = (int)strtol(argv[3], NULL, 10)};
    const long calls = strtol(argv[4], NULL, 10);
    struct job job = {.is_last = rank == ranks - 1,
                      .count = strtoul(argv[2], NULL, 10) / sizeof(float),
                      .delay_ms = strtol(argv[5], NULL, 10)};
    require(job.count > 0 && calls > 0 && calls <= CALLS_MAX, "BYTES or CALLS is out of range");
    float *memory = calloc(2 * job.count, sizeof(float));
    require(memory != NULL, "out of memory");
    job.input = memory;
    job.sum = memory + job.count;
    for (size_t i = 0; i < job.count; i++)
        job.input[i] = 1;
    if (strcmp(options.rule, "mpi") != 0)
        check(pcoll_open(MPI_COMM_WORLD, job.count, MPI_FLOAT, &options, &job.sums));
    measure(&job, (int)calls);
    if (job.sums)
        check(pcoll_close(&job.sums));
    free(memory);
    return MPI_Finalize();
}
