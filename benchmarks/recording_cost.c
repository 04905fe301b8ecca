/*
 * recording_cost STEPS MICROSECONDS: makes steps of that length under the rule in the variable
 * RULE. It prints rank 0's microseconds per step, and the largest peak memory of a rank in KiB.
 * benchmarks/recording.sh runs it with and without PCOLL_RECORD.
 */
#include <pcoll.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <unistd.h>

#define COUNT 1024

static void check(int status)
{
    if (status == PCOLL_SUCCESS)
        return;
    fprintf(stderr, "recording_cost: %s\n", pcoll_error(status));
    MPI_Abort(MPI_COMM_WORLD, 1);
}

int main(int argc, char *argv[])
{
    const struct pcoll_options options = {.rule = getenv("RULE")};
    float gradient[COUNT] = {0}, sum[COUNT];
    struct pcoll *sums = NULL;
    struct rusage usage;
    int rank, threads;
    long peak_kib;

    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    check(argc == 3 ? PCOLL_SUCCESS : PCOLL_ERR_ARGUMENT);
    const long steps = strtol(argv[1], NULL, 10), step_us = strtol(argv[2], NULL, 10);
    check(pcoll_open(MPI_COMM_WORLD, COUNT, MPI_FLOAT, &options, &sums));
    const double begin_s = MPI_Wtime();
    for (long step = 0; step < steps; step++) {
        if (step_us > 0)
            usleep((useconds_t)step_us);
        check(pcoll_sum(sums, gradient, sum, NULL));
    }
    const double seconds = MPI_Wtime() - begin_s;
    check(pcoll_close(&sums));
    getrusage(RUSAGE_SELF, &usage);
    MPI_Reduce(&usage.ru_maxrss, &peak_kib, 1, MPI_LONG, MPI_MAX, 0, MPI_COMM_WORLD);
    if (rank == 0)
        printf("%.1f %ld\n", 1e6 * seconds / (double)steps, peak_kib);
    return MPI_Finalize();
}
