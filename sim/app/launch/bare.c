/*
 * pcollsim-bare: what SMPI does at least for the messages of an allreduce, which `pcollsim bench`
 * compares with. Recursive doubling with MPI_Sendrecv; no helper, no headers, no records.
 *
 *   smpirun ... pcollsim-bare ROUNDS BYTES
 *
 * The number of ranks is a power of two.
 */
#include <stdlib.h>

#include <mpi.h>

/* As phantom payloads are, the buffers are a page that all ranks share: nothing is copied. */
static void run(int rounds, int bytes)
{
    int rank, ranks;
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    MPI_Comm_size(MPI_COMM_WORLD, &ranks);
    char *mine = SMPI_SHARED_MALLOC((size_t)bytes);
    char *theirs = SMPI_SHARED_MALLOC((size_t)bytes);
    for (int round = 0; round < rounds; round++) {
        for (int distance = 1; distance < ranks; distance *= 2)
            MPI_Sendrecv(mine, bytes, MPI_BYTE, rank ^ distance, 0, theirs, bytes, MPI_BYTE,
                         rank ^ distance, 0, MPI_COMM_WORLD, MPI_STATUS_IGNORE);
    }
    SMPI_SHARED_FREE(mine);
    SMPI_SHARED_FREE(theirs);
}

__attribute__((visibility("default"))) int main(int argc, char *argv[]);

int main(int argc, char *argv[])
{
    MPI_Init(&argc, &argv);
    if (argc == 3)
        run(atoi(argv[1]), atoi(argv[2]));
    MPI_Finalize();
    return argc == 3 ? 0 : 2;
}
