/*
 * baseline BYTES [SCHEDULE]: prints the microseconds that MPI_Allreduce and PCOLL_SYNC take without
 * delays.
 */
#include <stdio.h>
#include <stdlib.h>

#include <mpi.h>
#include <pcoll.h>

#define STEPS 3

static void require(int holds)
{
    if (!holds)
        MPI_Abort(MPI_COMM_WORLD, 1);
}

/** @param sums  NULL selects MPI_Allreduce. @return the slowest rank's time per step, on rank 0 */
static double measure_us(struct pcoll *sums, const float *input, float *sum, int count)
{
    double slowest_s = 0;

    MPI_Barrier(MPI_COMM_WORLD);
    const double start_s = MPI_Wtime();
    for (int step = 0; step < STEPS; step++) {
        if (sums)
            require(pcoll_sum(sums, input, sum, NULL) == PCOLL_SUCCESS);
        else
            MPI_Allreduce(input, sum, count, MPI_FLOAT, MPI_SUM, MPI_COMM_WORLD);
    }
    const double own_s = MPI_Wtime() - start_s;
    MPI_Reduce(&own_s, &slowest_s, 1, MPI_DOUBLE, MPI_MAX, 0, MPI_COMM_WORLD);
    return slowest_s / STEPS * 1e6;
}

int main(int argc, char *argv[])
{
    struct pcoll *sums = NULL;
    int threads, rank;

    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    const struct pcoll_options options = {.kind = PCOLL_SYNC,
                                          .schedule = argc > 2 ? argv[2] : NULL};
    const int count = atoi(argv[1]) / (int)sizeof(float);
    float *input = calloc(2 * (size_t)count, sizeof *input);
    require(input != NULL);
    const double mpi_us = measure_us(NULL, input, input + count, count);
    require(pcoll_open(MPI_COMM_WORLD, (size_t)count, MPI_FLOAT, &options, &sums) == PCOLL_SUCCESS);
    const double sync_us = measure_us(sums, input, input + count, count);
    require(pcoll_close(&sums) == PCOLL_SUCCESS);
    if (rank == 0)
        printf("%.1f %.1f\n", mpi_us, sync_us);
    free(input);
    MPI_Finalize();
    return 0;
}
