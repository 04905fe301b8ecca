/*
 * Prints the step time of one loop with MPI_Allreduce, and with pcoll_sum under sync. The two take
 * turns, with the same sleeps. benchmarks/mpi_jobs.sh runs it.
 */
#include <pcoll.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

constexpr int ELEMENTS = 128000;
constexpr int TURNS = 2;
constexpr int STEPS = 8;
constexpr int LEAST_US = 250000;
constexpr int SPREAD_US = 500000;

/** @param sums  NULL for MPI_Allreduce. @return the mean step time in seconds */
static double time_steps(struct pcoll *sums, float *gradient, unsigned seed)
{
    MPI_Barrier(MPI_COMM_WORLD);
    const double start_s = MPI_Wtime();
    for (int step = 0; step < STEPS; step++) {
        usleep((useconds_t)(LEAST_US + rand_r(&seed) % SPREAD_US));
        if (!sums)
            MPI_Allreduce(MPI_IN_PLACE, gradient, ELEMENTS, MPI_FLOAT, MPI_SUM, MPI_COMM_WORLD);
        else if (pcoll_sum(sums, MPI_IN_PLACE, gradient, NULL) != PCOLL_SUCCESS)
            abort();
    }
    MPI_Barrier(MPI_COMM_WORLD);
    return (MPI_Wtime() - start_s) / STEPS;
}

int main(int argc, char **argv)
{
    const struct pcoll_options options = {.kind = PCOLL_SYNC};
    float *gradient = calloc(ELEMENTS, sizeof *gradient);
    double mpi_s = 0, pcoll_s = 0;
    struct pcoll *sums;
    int threads, rank;

    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    for (int turn = 0; turn < TURNS; turn++) {
        const unsigned seed = (unsigned)(1 + rank * TURNS + turn);
        mpi_s += time_steps(NULL, gradient, seed) / TURNS;
        if (pcoll_open(MPI_COMM_WORLD, ELEMENTS, MPI_FLOAT, &options, &sums) != PCOLL_SUCCESS)
            abort();
        pcoll_s += time_steps(sums, gradient, seed) / TURNS;
        pcoll_close(&sums);
    }
    if (rank == 0)
        printf("MPI_Allreduce: %.3f s, pcoll_sum: %.3f s, ratio: %.2f\n", mpi_s, pcoll_s,
               pcoll_s / mpi_s);
    free(gradient);
    return MPI_Finalize();
}
