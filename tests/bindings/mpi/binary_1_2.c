/*
 * A program compiled with the header of release 1.2.0, whose options end before `rule`. What
 * follows them in memory would be an invalid rule.
 */
/* This comes first, so that its include guard hides the current header. */
#include "../../releases/1.2.0/include/pcoll.h"

#include "expect.h"

int main(int argc, char *argv[])
{
    const struct {
        struct pcoll_options options;
        const char *beyond;
    } memory = {{.kind = PCOLL_SYNC, .schedule = "ring"}, "nonsense"};
    int ranks, threads;
    double one = 1, sum;
    struct pcoll *sums = NULL;
    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_size(MPI_COMM_WORLD, &ranks);
    SUCCEEDS(pcoll_open(MPI_COMM_WORLD, 1, MPI_DOUBLE, &memory.options, &sums));
    SUCCEEDS(pcoll_sum(sums, &one, &sum, NULL));
    EXPECT((int)sum == ranks);
    SUCCEEDS(pcoll_close(&sums));
    MPI_Finalize();
    puts("passed");
    return 0;
}
