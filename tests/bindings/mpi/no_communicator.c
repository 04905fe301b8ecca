/*
 * When MPI runs out of communicators, pcoll_open() fails on all ranks and the program can go on.
 */
#include <string.h>

#include "expect.h"

#define COMMUNICATORS_MAX 70000

static void expect_refusal(const char *schedule)
{
    const MPI_Errhandler handlers[] = {MPI_ERRORS_RETURN, MPI_ERRORS_ARE_FATAL};
    const struct pcoll_options options = {.schedule = schedule};
    for (int i = 0; i < 2; i++) {
        struct pcoll *sums = NULL;
        MPI_Errhandler after;
        MPI_Comm_set_errhandler(MPI_COMM_WORLD, handlers[i]);
        const int status = pcoll_open(MPI_COMM_WORLD, 1, MPI_INT64_T, &options, &sums);
        EXPECT(status == PCOLL_ERR_MEMORY && !sums);
        EXPECT(strstr(pcoll_error(status), "communicator") != NULL);
        MPI_Comm_get_errhandler(MPI_COMM_WORLD, &after);
        EXPECT(after == handlers[i]);
        MPI_Errhandler_free(&after);
    }
}

static void expect_sum(const char *schedule)
{
    const struct pcoll_options options = {.kind = PCOLL_SYNC, .schedule = schedule};
    struct pcoll *sums = NULL;
    int64_t one = 1, sum = 0;
    int ranks;
    MPI_Comm_size(MPI_COMM_WORLD, &ranks);
    EXPECT(pcoll_open(MPI_COMM_WORLD, 1, MPI_INT64_T, &options, &sums) == 0);
    EXPECT(pcoll_sum(sums, &one, &sum, NULL) == 0 && sum == ranks);
    EXPECT(pcoll_close(&sums) == 0);
}

static void free_some(MPI_Comm *copies, int *n, int count)
{
    for (; count > 0 && *n > 0; count--)
        MPI_Comm_free(&copies[--*n]);
}

/* @return false if this MPI has too many communicators for the test */
static bool run_out(bool on_this_rank)
{
    static MPI_Comm copies[COMMUNICATORS_MAX];
    int n = 0, most;
    while (on_this_rank && n < COMMUNICATORS_MAX &&
           MPI_Comm_dup(MPI_COMM_SELF, &copies[n]) == MPI_SUCCESS)
        n++;
    MPI_Allreduce(&n, &most, 1, MPI_INT, MPI_MAX, MPI_COMM_WORLD);
    if (most < COMMUNICATORS_MAX) {
        expect_refusal(NULL);
        free_some(copies, &n, 1);
        expect_refusal("two-level");
        expect_sum(NULL);
        free_some(copies, &n, 2); /* MPICH needs two more to find the nodes. */
        expect_sum("two-level");
    }
    free_some(copies, &n, n);
    return most < COMMUNICATORS_MAX;
}

int main(int argc, char *argv[])
{
    int threads, rank;
    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    MPI_Comm_set_errhandler(MPI_COMM_SELF, MPI_ERRORS_RETURN);
    const bool has_run_out = run_out(true) && run_out(rank == 1);
    MPI_Finalize();
    return has_run_out ? 0 : 77;
}
