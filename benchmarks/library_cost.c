/*
 * library_cost METHOD BYTES BUCKETS CALLS, on 2 ranks: prints the processor microseconds per rank
 * and call, and the added peak memory in vectors. benchmarks/library.sh runs it.
 *
 * Methods: mpi (MPI_Allreduce), copies (a hand-written exchange with one copy in and one copy out,
 * which a helper thread needs), and sync and solo (pcoll_sum).
 */
#include <pcoll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <time.h>

constexpr int RANKS = 2;
constexpr int WARMUP_CALLS = 3;

struct job {
    const char *method;
    int rank;
    size_t count;
    float *input, *sum, *work, *block;
    struct pcoll *sums;
};

static void require(bool holds, const char *message)
{
    if (holds)
        return;
    fprintf(stderr, "library_cost: %s\n", message);
    abort();
}

static void check(int status)
{
    require(status == 0, pcoll_error(status));
}

static double peak_bytes(void)
{
    struct rusage usage;
    getrusage(RUSAGE_SELF, &usage);
    return 1024.0 * (double)usage.ru_maxrss;
}

static void exchange_halves(const struct job *job, const float *out, float *in)
{
    const int n = (int)(job->count / 2), peer = 1 - job->rank;
    MPI_Sendrecv(out, n, MPI_FLOAT, peer, 0, in, n, MPI_FLOAT, peer, 0, MPI_COMM_WORLD,
                 MPI_STATUS_IGNORE);
}

static void sum_with_copies(const struct job *job)
{
    const size_t half = job->count / 2;
    float *own = job->work + (job->rank == 0 ? 0 : half);
    float *other = job->work + (job->rank == 0 ? half : 0);
    memcpy(job->work, job->input, job->count * sizeof(float));
    exchange_halves(job, other, job->block);
    for (size_t i = 0; i < half; i++)
        own[i] += job->block[i];
    exchange_halves(job, own, other);
    memcpy(job->sum, job->work, job->count * sizeof(float));
}

/* @return the total of the last element over all sums */
static float make_calls(const struct job *job, long calls)
{
    float total = 0;
    for (long call = 0; call < calls; call++) {
        if (job->sums)
            check(pcoll_sum(job->sums, job->input, job->sum, NULL));
        else if (strcmp(job->method, "copies") == 0)
            sum_with_copies(job);
        else
            MPI_Allreduce(job->input, job->sum, (int)job->count, MPI_FLOAT, MPI_SUM,
                          MPI_COMM_WORLD);
        total += job->sum[job->count - 1];
    }
    return total;
}

static void measure(struct job *job, int buckets, long calls)
{
    const bool is_solo = strcmp(job->method, "solo") == 0;
    const struct pcoll_options options = {.kind = is_solo ? PCOLL_SOLO : PCOLL_SYNC,
                                          .buckets = buckets};
    const double bytes_before = peak_bytes();
    if (is_solo || strcmp(job->method, "sync") == 0)
        check(pcoll_open(MPI_COMM_WORLD, job->count, MPI_FLOAT, &options, &job->sums));
    float total = make_calls(job, WARMUP_CALLS);
    MPI_Barrier(MPI_COMM_WORLD);
    const clock_t start = clock();
    total += make_calls(job, calls);
    const double own[] = {1e6 * (double)(clock() - start) / CLOCKS_PER_SEC / (double)calls,
                          (peak_bytes() - bytes_before) / (double)(job->count * sizeof(float))};
    if (job->sums) {
        check(pcoll_rest(job->sums, job->sum));
        check(pcoll_close(&job->sums));
        total += job->sum[job->count - 1];
    }
    require(total == (float)(RANKS * (WARMUP_CALLS + calls)), "the sums are wrong");
    double both[2];
    MPI_Reduce(own, both, 2, MPI_DOUBLE, MPI_SUM, 0, MPI_COMM_WORLD);
    if (job->rank == 0)
        printf("%.1f %.2f\n", both[0] / RANKS, both[1] / RANKS);
}

int main(int argc, char *argv[])
{
    int ranks, threads;
    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_size(MPI_COMM_WORLD, &ranks);
    require(argc == 5 && ranks == RANKS, "run on 2 ranks with METHOD BYTES BUCKETS CALLS");
    struct job job = {.method = argv[1], .count = strtoul(argv[2], NULL, 10) / sizeof(float)};
    require(job.count > 0 && job.count % 2 == 0, "BYTES must be a positive multiple of 8");
    MPI_Comm_rank(MPI_COMM_WORLD, &job.rank);
    float *memory = calloc(4 * job.count, sizeof(float));
    require(memory != NULL, "out of memory");
    job.input = memory;
    job.sum = job.input + job.count;
    job.work = job.sum + job.count;
    job.block = job.work + job.count;
    for (size_t i = 0; i < job.count; i++)
        job.input[i] = job.sum[i] = 1;
    measure(&job, (int)strtol(argv[3], NULL, 10), strtol(argv[4], NULL, 10));
    free(memory);
    return MPI_Finalize();
}
