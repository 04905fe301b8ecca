/*
 * own_sums CALL BYTES: prints the microseconds of one MPI reduction, and fails if its result is
 * wrong. Nothing of libpcoll is called, as in a program before its conversion.
 */
#include <mpi.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

// NOLINTNEXTLINE(readability-non-const-parameter): MPI fixes the signature.
static void report_error(MPI_Comm *comm, int *code, ...)
{
    int rank;

    MPI_Comm_rank(*comm, &rank);
    if (rank == 0 && *code == MPI_ERR_OP)
        puts("The handler was called.");
}

static void sum_bytes(void *values)
{
    MPI_Errhandler handler;

    MPI_Comm_create_errhandler(report_error, &handler);
    MPI_Comm_set_errhandler(MPI_COMM_WORLD, handler);
    MPI_Allreduce(MPI_IN_PLACE, values, 1, MPI_BYTE, MPI_SUM, MPI_COMM_WORLD);
}

/** @return rank 0's first element of the result */
static double reduce(const char *call, void *values, void *result, int n, int ranks)
{
    int *counts = calloc((size_t)ranks, sizeof *counts);

    for (int i = 0; counts && i < ranks; i++)
        counts[i] = n / ranks;
    if (strcmp(call, "allreduce") == 0)
        MPI_Allreduce(values, result, n, MPI_FLOAT, MPI_SUM, MPI_COMM_WORLD);
    else if (strcmp(call, "integers") == 0)
        MPI_Allreduce(values, result, n, MPI_INT, MPI_SUM, MPI_COMM_WORLD);
    else if (strcmp(call, "reduce") == 0)
        MPI_Reduce(values, result, n, MPI_FLOAT, MPI_SUM, 0, MPI_COMM_WORLD);
    else if (strcmp(call, "scatter") == 0)
        MPI_Reduce_scatter(values, result, counts, MPI_FLOAT, MPI_SUM, MPI_COMM_WORLD);
    else if (strcmp(call, "block") == 0)
        MPI_Reduce_scatter_block(values, result, n / ranks, MPI_FLOAT, MPI_SUM, MPI_COMM_WORLD);
    else
        sum_bytes(values);
    free(counts);
    return strcmp(call, "integers") == 0 ? (double)*(int *)result : (double)*(float *)result;
}

int main(int argc, char *argv[])
{
    int rank, ranks;

    MPI_Init(&argc, &argv);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    MPI_Comm_size(MPI_COMM_WORLD, &ranks);
    const int n = (int)(strtol(argv[2], NULL, 10) / 4);
    void *values = calloc(2 * (size_t)n, 4);
    if (!values)
        return 1;
    if (strcmp(argv[1], "integers") == 0)
        *(int *)values = rank + 1;
    else
        *(float *)values = (float)rank + 1;
    MPI_Barrier(MPI_COMM_WORLD);
    const double start_s = MPI_Wtime();
    const double sum = reduce(argv[1], values, (float *)values + n, n, ranks);
    if (rank == 0 && sum == ranks * (ranks + 1) / 2.0)
        printf("%.3f\n", 1e6 * (MPI_Wtime() - start_s));
    free(values);
    return MPI_Finalize();
}
