/*
 * A program compiled with the header of release 1.0.0. Its structs end at an inaccessible page, so
 * the library crashes if it touches a member that was added later.
 */
/* This comes first, so that its include guard hides the current header. */
#include "../../releases/1.0.0/include/pcoll.h"

#include <sys/mman.h>

#include "expect.h"

#ifdef PCOLL_VERSION
#error "This test needs the header of release 1.0.0."
#endif

static void *allocate_before_guard(size_t bytes)
{
    const size_t page = (size_t)getpagesize();
    char *memory = mmap(NULL, 2 * page, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    EXPECT(mprotect(memory, page, PROT_READ | PROT_WRITE) == 0);
    return memory + page - bytes;
}

int main(int argc, char *argv[])
{
    int ranks, threads;
    double one = 1, sum;
    struct pcoll *sums = NULL, *second = NULL;
    struct pcoll_options *options = allocate_before_guard(sizeof *options);
    struct pcoll_info *info = allocate_before_guard(sizeof *info);
    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_size(MPI_COMM_WORLD, &ranks);

    *options = (struct pcoll_options){.kind = PCOLL_SYNC};
    SUCCEEDS(pcoll_open(MPI_COMM_WORLD, 1, MPI_DOUBLE, options, &sums));
    SUCCEEDS(pcoll_sum(sums, &one, &sum, info));
    EXPECT(sum == ranks && info->round == 0 && info->active == ranks && info->mine &&
           info->next == 1);
    SUCCEEDS(pcoll_rest(sums, &sum));
    SUCCEEDS(pcoll_close(&sums));

    *options = (struct pcoll_options){.timeout_s = -1};
    EXPECT(pcoll_open(MPI_COMM_WORLD, 1, MPI_DOUBLE, options, &sums) == -91);
    EXPECT(pcoll_open(MPI_COMM_NULL, 1, MPI_DOUBLE, NULL, &sums) == -98);
    EXPECT(pcoll_rest(NULL, &sum) == -83);

    *options = (struct pcoll_options){.kind = PCOLL_BACKUP_WORKERS};
    SUCCEEDS(pcoll_open(MPI_COMM_WORLD, 1, MPI_DOUBLE, options, &sums));
    SUCCEEDS(pcoll_open(MPI_COMM_WORLD, 1, MPI_DOUBLE, options, &second));
    SUCCEEDS(pcoll_close(&sums));
    SUCCEEDS(pcoll_close(&second));
    MPI_Finalize();
    puts("passed");
    return 0;
}
