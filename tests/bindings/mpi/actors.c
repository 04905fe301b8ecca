/*
 * actors RANKS_PER_NODE CASE...: under SMPI, the library's actors do not count as ranks and do not
 * accumulate. The cases run while a vector with a helper and an alarm is open.
 */
#include <malloc.h>
#include <string.h>

#include "expect.h"

struct job {
    int rank, ranks, ranks_per_node;
};

static void make_steps(const struct job *job, struct pcoll *sums, int steps)
{
    int64_t one = 1, sum, total = 0;
    for (int step = 0; step < steps; step++) {
        usleep(100 * (unsigned)((job->rank + step) % job->ranks));
        SUCCEEDS(pcoll_sum(sums, &one, &sum, NULL));
        total += sum;
    }
    SUCCEEDS(pcoll_rest(sums, &sum));
    EXPECT(total + sum == (int64_t)steps * job->ranks);
}

static struct pcoll *open_and_use(const struct job *job, struct pcoll_options options)
{
    struct pcoll *sums;
    SUCCEEDS(pcoll_open(MPI_COMM_WORLD, 1, MPI_INT64_T, &options, &sums));
    make_steps(job, sums, 2);
    return sums;
}

static void check_schedule(const struct job *job, const char *schedule)
{
    struct pcoll *sums = open_and_use(job, (struct pcoll_options){.schedule = schedule});
    SUCCEEDS(pcoll_close(&sums));
}

static void check_node(const struct job *job)
{
    MPI_Comm node;
    int size;
    MPI_Comm_split_type(MPI_COMM_WORLD, MPI_COMM_TYPE_SHARED, job->rank, MPI_INFO_NULL, &node);
    MPI_Comm_size(node, &size);
    EXPECT(size == job->ranks_per_node);
    MPI_Comm_free(&node);
}

/* SMPI's MPI_Comm_split_type() does not block, so the other ranks are in MPI_Finalize() by then. */
static void check_node_late(const struct job *job)
{
    if (job->rank == 1)
        sleep(1);
    check_node(job);
}

static void check_collectives(const struct job *job)
{
    MPI_Comm copy;
    int one = job->rank == 0, sum = 0;
    MPI_Comm_dup(MPI_COMM_WORLD, &copy);
    MPI_Bcast(&one, 1, MPI_INT, 0, copy);
    MPI_Reduce(&one, &sum, 1, MPI_INT, MPI_SUM, 0, copy);
    EXPECT(job->rank > 0 || sum == job->ranks);
    MPI_Comm_free(&copy);
}

/* All ranks share the heap, which is measured while they are idle. */
static size_t heap_bytes(void)
{
    sleep(1);
    const struct mallinfo2 heap = mallinfo2();
    sleep(1);
    return heap.uordblks + heap.hblkhd;
}

/* The bound is the size of the smallest allocation, once per rank and step. */
static void check_memory(const struct job *job, struct pcoll_options options)
{
    const int steps = getenv("PCS_QUICK") ? 60 : 600;
    struct pcoll *sums = open_and_use(job, options);
    make_steps(job, sums, steps);
    const size_t before = heap_bytes();
    make_steps(job, sums, steps);
    const size_t after = heap_bytes();
    if (job->rank == 0)
        fprintf(stderr, "The heap went from %zu to %zu bytes.\n", before, after);
    EXPECT(after < before + 32 * (size_t)steps * (size_t)job->ranks);
    SUCCEEDS(pcoll_close(&sums));
}

static void run_case(const struct job *job, const char *name)
{
    if (strcmp(name, "node") == 0)
        check_node(job);
    else if (strcmp(name, "finalize") == 0)
        check_node_late(job);
    else if (strcmp(name, "collectives") == 0)
        check_collectives(job);
    else if (strcmp(name, "timeout") == 0)
        check_memory(job, (struct pcoll_options){.timeout_s = 3600});
    else if (strcmp(name, "short-grace") == 0)
        check_memory(job, (struct pcoll_options){.rule = "quorum 2 grace=10us"});
    else if (strcmp(name, "long-grace") == 0)
        check_memory(job, (struct pcoll_options){.rule = "quorum 2 grace=3600s"});
    else
        check_schedule(job, name);
}

int main(int argc, char *argv[])
{
    MPI_Init(&argc, &argv);
    EXPECT(argc > 2);
    struct job job = {.ranks_per_node = (int)strtol(argv[1], NULL, 10)};
    MPI_Comm_rank(MPI_COMM_WORLD, &job.rank);
    MPI_Comm_size(MPI_COMM_WORLD, &job.ranks);
    struct pcoll *sums = open_and_use(&job, (struct pcoll_options){.timeout_s = 3600});
    for (int i = 2; i < argc; i++)
        run_case(&job, argv[i]);
    MPI_Finalize();
    SUCCEEDS(pcoll_close(&sums));
    puts("passed");
    return 0;
}
