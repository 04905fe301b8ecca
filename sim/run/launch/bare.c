/*
 * pcollsim-bare: what SMPI does at least for the messages of an allreduce, which `pcollsim bench`
 * compares with. Recursive doubling with MPI_Sendrecv; no helper, no headers, no records.
 *
 *   smpirun ... pcollsim-bare ROUNDS BYTES [tokens]
 *
 * The number of ranks is a power of two.
 */
#include <stdbool.h>
#include <stdlib.h>

#include <mpi.h>

/* The tokens of a solo round: a binomial broadcast from a root that changes with the round. */
static void broadcast_token(int round, int rank, int ranks)
{
    const int root = (int)((long long)round * 7919 % ranks), place = (rank - root + ranks) % ranks;
    int distance = place > 0 ? place & -place : ranks;
    char token[8] = {0};
    if (place > 0)
        MPI_Recv(token, sizeof token, MPI_BYTE, (rank - distance + ranks) % ranks, 1,
                 MPI_COMM_WORLD, MPI_STATUS_IGNORE);
    for (distance /= 2; distance > 0; distance /= 2)
        MPI_Send(token, sizeof token, MPI_BYTE, (rank + distance) % ranks, 1, MPI_COMM_WORLD);
}

/* As phantom payloads are, the buffers are a page that all ranks share: nothing is copied. */
static void run(int rounds, int bytes, bool has_tokens)
{
    int rank, ranks;
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    MPI_Comm_size(MPI_COMM_WORLD, &ranks);
    char *mine = SMPI_SHARED_MALLOC((size_t)bytes + 1); /* never of size 0 */
    char *theirs = SMPI_SHARED_MALLOC((size_t)bytes + 1);
    for (int round = 0; round < rounds; round++) {
        if (has_tokens)
            broadcast_token(round, rank, ranks);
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
    if (argc >= 3)
        run(atoi(argv[1]), atoi(argv[2]), argc > 3);
    MPI_Finalize();
    return argc >= 3 ? 0 : 2;
}
