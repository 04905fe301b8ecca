/*
 * quiet_log [mismatch]: makes partial sums with a grace time, and prints when they were finished.
 * With an argument, it then receives a message with the wrong type, of which SMPI warns.
 */
#include <stdio.h>
#include <unistd.h>

#include <mpi.h>
#include <pcoll.h>

enum { STEPS = 5 };

static void require(int holds)
{
    if (!holds)
        MPI_Abort(MPI_COMM_WORLD, 1);
}

int main(int argc, char *argv[])
{
    const struct pcoll_options options = {.kind = PCOLL_QUORUM, .arrivals = 2, .grace_s = 5e-4};
    struct pcoll *sums = NULL;
    float input = 1, sum = 0;
    int threads, rank;

    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    require(pcoll_open(MPI_COMM_WORLD, 1, MPI_FLOAT, &options, &sums) == PCOLL_SUCCESS);
    for (int step = 0; step < STEPS; step++) {
        usleep(1000 * (unsigned)(rank + 1));
        require(pcoll_sum(sums, &input, &sum, NULL) == PCOLL_SUCCESS);
    }
    require(pcoll_close(&sums) == PCOLL_SUCCESS);
    if (rank == 0)
        printf("finished at %.9f s\n", MPI_Wtime());
    if (argc > 1) {
        MPI_Comm_set_errhandler(MPI_COMM_WORLD, MPI_ERRORS_RETURN);
        MPI_Sendrecv(&input, 1, MPI_FLOAT, rank ^ 1, 0, &threads, 1, MPI_INT, rank ^ 1, 0,
                     MPI_COMM_WORLD, MPI_STATUS_IGNORE);
    }
    MPI_Finalize();
    return 0;
}
