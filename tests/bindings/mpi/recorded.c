/*
 * recorded CASE [STEPS]: what can happen to a job while it is recorded. The rule comes from the
 * variable RULE. The calling script checks the files.
 */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
/* SMPI's macros of these names would break the declarations in malloc.h. */
#undef malloc
#undef calloc
#undef realloc
#undef free

#include <locale.h>
#include <malloc.h>
#include <signal.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <time.h>

#include "expect.h"

struct job {
    int rank, ranks, steps;
    struct pcoll *sums;
};

static void make_steps(const struct job *job, int steps)
{
    for (int step = 0; step < steps; step++)
        SUCCEEDS(pcoll_sum(job->sums, &(float){1}, NULL, NULL));
}

static void barrier(void)
{
    MPI_Request request;
    MPI_Ibarrier(MPI_COMM_WORLD, &request);
    wait_sleeping(&request);
}

static void stay_in_directory(struct job *job)
{
    make_steps(job, job->steps);
}

static void change_directory(struct job *job)
{
    EXPECT(chdir("/") == 0);
    make_steps(job, job->steps);
}

/* The parentheses select the real sleep under SMPI, after which all rows are due. */
static void be_killed(struct job *job)
{
    make_steps(job, job->steps - 1);
    barrier();
    if (job->rank == 0)
        (usleep)(1100000);
    barrier();
    make_steps(job, 1);
    barrier();
    raise(SIGKILL);
}

static void be_aborted(struct job *job)
{
    make_steps(job, job->steps);
    barrier();
    MPI_Abort(MPI_COMM_WORLD, 1);
}

static void time_out(struct job *job)
{
    make_steps(job, job->steps);
    if (job->rank == job->ranks - 1)
        sleep(1000);
    EXPECT(pcoll_sum(job->sums, &(float){1}, NULL, NULL) == PCOLL_ERR_TIMEOUT);
    sleep(10);
    MPI_Abort(MPI_COMM_WORLD, 1);
}

static void forget_to_close(struct job *job)
{
    make_steps(job, job->steps);
    MPI_Finalize();
}

/* A row takes 40 bytes. Only under SMPI is the memory of MPI itself independent of timing. */
static void make_steps_in_constant_memory(const struct job *job)
{
    make_steps(job, job->steps / 4);
    const struct mallinfo2 before = mallinfo2();
    make_steps(job, job->steps - job->steps / 4);
    const struct mallinfo2 after = mallinfo2();
    EXPECT(after.uordblks + after.hblkhd < before.uordblks + before.hblkhd + 20000 ||
           strcmp(PCOLL_MPI, "smpi") != 0);
}

/* The last rank begins when the others have finished, so no round takes its gradients. */
static void lag_behind(struct job *job)
{
    if (job->rank != job->ranks - 1)
        make_steps(job, job->steps);
    barrier();
    if (job->rank == job->ranks - 1)
        make_steps_in_constant_memory(job);
}

static void lag_and_rest(struct job *job)
{
    lag_behind(job);
    SUCCEEDS(pcoll_rest(job->sums, NULL));
    make_steps(job, 1);
}

static void fill_disk(struct job *job)
{
    struct rlimit before;
    EXPECT(getrlimit(RLIMIT_FSIZE, &before) == 0);
    barrier();
    EXPECT(setrlimit(RLIMIT_FSIZE, &(struct rlimit){3000, before.rlim_max}) == 0);
    make_steps_in_constant_memory(job);
    barrier();
    EXPECT(setrlimit(RLIMIT_FSIZE, &before) == 0);
}

static void burn(double seconds)
{
    const clock_t end = clock() + (clock_t)(seconds * CLOCKS_PER_SEC);
    while (clock() < end) {
    }
}

/* The library calls this function for each write to a rank's file, which thus becomes expensive. */
__attribute__((visibility("default"))) off_t lseek(int file, off_t offset, int whence)
{
    if (getenv("SLOW_FILES")) {
        burn(0.1);
        puts("slow write");
    }
    return syscall(SYS_lseek, file, offset, whence);
}

static void compute(struct job *job)
{
    burn(0.02);
    make_steps(job, job->steps);
}

static void run(const char *name, struct job *job)
{
    const struct {
        const char *name;
        void (*run)(struct job *job);
    } cases[] = {{"plain", change_directory}, {"stay", stay_in_directory},
                 {"kill", be_killed},         {"abort", be_aborted},
                 {"timeout", time_out},       {"no_close", forget_to_close},
                 {"lag", lag_behind},         {"lag_rest", lag_and_rest},
                 {"full", fill_disk},         {"compute", compute}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        if (strcmp(cases[i].name, name) == 0)
            cases[i].run(job);
}

int main(int argc, char *argv[])
{
    struct job job = {.steps = argc > 2 ? (int)strtol(argv[2], NULL, 10) : 3};
    int threads, is_finalized;
    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_rank(MPI_COMM_WORLD, &job.rank);
    MPI_Comm_size(MPI_COMM_WORLD, &job.ranks);
    EXPECT(setlocale(LC_NUMERIC, "") != NULL);
    const struct pcoll_options options = {
        .rule = getenv("RULE"), .seed = 7, .timeout_s = strcmp(argv[1], "timeout") == 0 ? 1 : 0};
    const int status = pcoll_open(MPI_COMM_WORLD, 1, MPI_FLOAT, &options, &job.sums);
    if (status == PCOLL_SUCCESS)
        run(argv[1], &job);
    else
        printf("%d %s\n", status, pcoll_error(status));
    SUCCEEDS(pcoll_close(&job.sums));
    MPI_Finalized(&is_finalized);
    if (!is_finalized)
        MPI_Finalize();
    puts("passed");
    return 0;
}
