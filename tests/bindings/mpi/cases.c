/*
 * cases NAME...: ordinary uses of MPI that the library must survive, on 4 ranks. A case that leaves
 * vectors open must come last.
 */
#ifndef _GNU_SOURCE
#define _GNU_SOURCE
#endif
#include <math.h>
#include <pthread.h>
#include <string.h>
#include <sys/resource.h>

#include "expect.h"

constexpr int RANKS = 4;
constexpr int LAST = RANKS - 1;

static int try_open(struct pcoll_options options, struct pcoll **sums)
{
    return pcoll_open(MPI_COMM_WORLD, 1, MPI_FLOAT, &options, sums);
}

static struct pcoll *open_scalar(struct pcoll_options options)
{
    struct pcoll *sums = NULL;
    SUCCEEDS(try_open(options, &sums));
    return sums;
}

static float sum_of(struct pcoll *sums, float value)
{
    SUCCEEDS(pcoll_sum(sums, MPI_IN_PLACE, &value, NULL));
    return value;
}

static void barrier(void)
{
    MPI_Request request;
    MPI_Ibarrier(MPI_COMM_WORLD, &request);
    wait_sleeping(&request);
}

/* @return the total after one step, which the last rank makes when the round is over */
static float total_with_straggler(int rank, enum pcoll_when_late late)
{
    struct pcoll *sums =
        open_scalar((struct pcoll_options){.kind = PCOLL_BACKUP_WORKERS, .late = late});
    if (rank == LAST)
        barrier();
    float total = sum_of(sums, 1), rest;
    if (rank != LAST)
        barrier();
    SUCCEEDS(pcoll_rest(sums, &rest));
    SUCCEEDS(pcoll_close(&sums));
    return total + rest;
}

static void keep_late(int rank)
{
    EXPECT(total_with_straggler(rank, PCOLL_ADD_LATE) == RANKS - 1);
    EXPECT(total_with_straggler(rank, PCOLL_KEEP_LATE) == RANKS);
    EXPECT(total_with_straggler(rank, PCOLL_REPLACE_LATE) == RANKS);
}

/* Rank 0 runs ten rounds alone. An overflow spoils the same single step on every rank. */
static void in_order(int rank)
{
    struct pcoll *sums = open_scalar(
        (struct pcoll_options){.kind = PCOLL_SOLO, .in_order = true, .poll_max_s = 1e-4});
    if (rank != 0)
        barrier();
    for (int step = 0; step < (rank == 0 ? 10 : 8); step++) {
        const float value = step == 3 ? INFINITY : (float)step;
        EXPECT(sum_of(sums, rank == 0 ? value : 1) == value);
    }
    if (rank == 0)
        barrier();
    float rest;
    uint32_t step;
    SUCCEEDS(pcoll_rest(sums, &rest));
    EXPECT(rest == (float)(8 * LAST + (rank == 0 ? 0 : 8 + 9)));
    SUCCEEDS(pcoll_next_step(sums, &step));
    EXPECT(step == 10);
    SUCCEEDS(pcoll_close(&sums));
}

static void misuse(int rank)
{
    float value = 1;
    struct pcoll *sums = NULL;
    EXPECT(try_open((struct pcoll_options){.in_order = true, .newest_step = true}, &sums) ==
           PCOLL_ERR_IN_ORDER);
    EXPECT(try_open((struct pcoll_options){.in_order = rank == 1}, &sums) == PCOLL_ERR_DIFFERENT);
    EXPECT(try_open((struct pcoll_options){.poll_max_s = NAN}, &sums) == PCOLL_ERR_POLL);
    EXPECT(try_open((struct pcoll_options){0}, rank == 1 ? NULL : &sums) == PCOLL_ERR_NULL_SUMS);
    sums = open_scalar((struct pcoll_options){.buckets = rank % 2});
    EXPECT(pcoll_post(sums, MPI_IN_PLACE) == PCOLL_ERR_IN_PLACE);
    EXPECT(pcoll_sum(sums, &value, MPI_IN_PLACE, NULL) == PCOLL_ERR_IN_PLACE);
    EXPECT(pcoll_sum(sums, MPI_IN_PLACE, NULL, NULL) == PCOLL_ERR_NULL_VECTOR);
    SUCCEEDS(pcoll_pause(sums));
    EXPECT(pcoll_post(sums, &value) == PCOLL_ERR_PAUSED);
    EXPECT(pcoll_close_all(2, (struct pcoll *[]){sums, sums}) == PCOLL_ERR_ARGUMENT);
    SUCCEEDS(pcoll_close(&sums));
}

/* Each schedule sums exactly, in buckets that are shorter and longer than the number of ranks. */
static void schedules(int rank)
{
    static const char *const names[] = {"auto",  "recursive-doubling", "ring",       "rabenseifner",
                                        "swing", "two-level",          "mixed-radix"};
    enum { COUNT = 40 };
    struct pcoll *sums = NULL;
    for (size_t k = 0; k < sizeof names / sizeof *names; k++) {
        const struct pcoll_options options = {.kind = PCOLL_SOLO,
                                              .buckets = 2,
                                              .bucket_counts = (const size_t[]){3, COUNT - 3},
                                              .schedule = names[k]};
        float sum[COUNT], rest[COUNT];
        for (int i = 0; i < COUNT; i++)
            sum[i] = (float)(i << rank);
        SUCCEEDS(pcoll_open(MPI_COMM_WORLD, COUNT, MPI_FLOAT, &options, &sums));
        SUCCEEDS(pcoll_sum(sums, MPI_IN_PLACE, sum, NULL));
        SUCCEEDS(pcoll_rest(sums, rest));
        for (int i = 0; i < COUNT; i++)
            EXPECT(sum[i] + rest[i] == (float)(i * ((1 << RANKS) - 1)));
        SUCCEEDS(pcoll_close(&sums));
    }
    EXPECT(try_open((struct pcoll_options){.schedule = "tree"}, &sums) == PCOLL_ERR_SCHEDULE);
    EXPECT(strstr(pcoll_error(PCOLL_ERR_SCHEDULE), "ring") != NULL);
    EXPECT(try_open((struct pcoll_options){.schedule = rank == 1 ? "ring" : NULL}, &sums) ==
           PCOLL_ERR_DIFFERENT);
}

static void two_vectors(int rank)
{
    (void)rank;
    struct pcoll *sums[] = {open_scalar((struct pcoll_options){0}), NULL, NULL, NULL, NULL};
    sums[1] = open_scalar((struct pcoll_options){.kind = PCOLL_BACKUP_WORKERS});
    sums[2] = open_scalar((struct pcoll_options){.kind = PCOLL_SOLO, .newest_step = true});
    sums[3] = open_scalar((struct pcoll_options){.kind = PCOLL_SYNC});
    sums[4] = open_scalar((struct pcoll_options){.independent = true});
    /* One vector after the other; a rest allows the way back. */
    for (int epoch = 0; epoch < 2; epoch++) {
        for (int step = 0; step < 6; step++)
            sum_of(sums[step / 3], 1);
        SUCCEEDS(pcoll_rest(sums[1], NULL));
    }
    /* Steps that alternate are refused, except with the three harmless vectors. */
    for (int i = 2; i < 5; i++)
        sum_of(sums[i], 1);
    sum_of(sums[0], 1);
    sum_of(sums[1], 1);
    for (int i = 2; i < 5; i++)
        sum_of(sums[i], 1);
    EXPECT(pcoll_post(sums[0], &(float){1}) == PCOLL_ERR_TWO_VECTORS);
    SUCCEEDS(pcoll_close(&sums[1]));
    sum_of(sums[0], 1);
    sums[1] = sums[4];
    SUCCEEDS(pcoll_close_all(4, sums));
}

/* A program built against a later header has longer structs. */
static void later_header(int rank)
{
    struct {
        struct pcoll_options known;
        int64_t added;
    } options = {.added = rank == 1};
    struct {
        struct pcoll_info known;
        int added;
    } info = {.added = 1};
    struct pcoll *sums = NULL;
    EXPECT(pcoll_version() == PCOLL_VERSION);
    EXPECT(pcoll_open_sized(MPI_COMM_WORLD, 1, MPI_FLOAT, &options.known, sizeof options,
                            sizeof info, &sums) == PCOLL_ERR_VERSION);
    options.added = 0;
    SUCCEEDS(pcoll_open_sized(MPI_COMM_WORLD, 1, MPI_FLOAT, &options.known, sizeof options,
                              sizeof info, &sums));
    SUCCEEDS(pcoll_sum(sums, &(float){1}, NULL, &info.known));
    EXPECT(info.known.next == 1 && info.added == 0);
    SUCCEEDS(pcoll_close(&sums));
}

/* Two vectors, uneven calls, and only rank 1 closes them. */
static void no_close(int rank)
{
#if defined(MPICH_NUMVERSION) && MPICH_NUMVERSION < 50000000
    /* Two helpers can block each other in MPI_Finalize() (docs/reference/libpcoll.md). */
    const int n = 1;
#else
    const int n = 2;
#endif
    struct pcoll *sums[] = {open_scalar((struct pcoll_options){0}), NULL};
    if (n == 2)
        sums[1] = open_scalar((struct pcoll_options){.kind = PCOLL_SYNC});
    for (int step = 0; step <= rank; step++) {
        sum_of(sums[0], 1);
        EXPECT(n == 1 || sum_of(sums[1], 1) == (float)(RANKS - step));
    }
    if (rank == 1)
        SUCCEEDS(pcoll_close_all(n, sums));
    MPI_Finalize();
    EXPECT(rank == 1 || pcoll_rest(sums[0], NULL) == PCOLL_ERR_NO_MPI);
    SUCCEEDS(pcoll_close_all(n, sums)); /* as a destructor would */
}

/* Rank 0 exchanges no block with the last rank, and must still name it. On an overloaded machine
   the roll call can miss other ranks, too. */
static void timeout(int rank)
{
    struct pcoll *sums = open_scalar((struct pcoll_options){.kind = PCOLL_SYNC, .timeout_s = 0.1});
    if (rank != LAST)
        SUCCEEDS(pcoll_post(sums, &(float){1}));
    barrier();
    if (rank != LAST) {
        EXPECT(pcoll_wait(sums, NULL, NULL) == PCOLL_ERR_TIMEOUT);
        const char *text = pcoll_error(PCOLL_ERR_TIMEOUT);
        EXPECT(strstr(text, "rank 3 has not made its call (1 of 4") ||
               (strcmp(PCOLL_MPI, "smpi") != 0 && strstr(text, "does not respond")));
    }
    barrier();
}

/* ---- under SMPI ------------------------------------------------------------------------------ */

/* The limit is for the whole call: each bucket comes in time, but the sum does not. */
static void timeout_per_call(int rank)
{
    const float input[4] = {0};
    struct pcoll *sums = NULL;
    const struct pcoll_options options = {.kind = PCOLL_SYNC, .buckets = 4, .timeout_s = 1};
    SUCCEEDS(pcoll_open(MPI_COMM_WORLD, 4, MPI_FLOAT, &options, &sums));
    for (int bucket = 3; rank == LAST && bucket >= 0; bucket--) {
        usleep(600000);
        SUCCEEDS(pcoll_post_bucket(sums, bucket, input));
    }
    EXPECT(rank == LAST || pcoll_sum(sums, input, NULL, NULL) == PCOLL_ERR_TIMEOUT);
    barrier();
}

/* A polling loop ends only if MPI_Test() and MPI_Iprobe() advance the simulated clock. */
static void polling(int rank)
{
    int flag;
    MPI_Request request;
    struct pcoll *sums = open_scalar((struct pcoll_options){.kind = PCOLL_SYNC});
    EXPECT(sum_of(sums, 1) == RANKS);
    usleep(1000);
    MPI_Irecv(NULL, 0, MPI_INT, rank, 0, MPI_COMM_WORLD, &request);
    const double start_s = MPI_Wtime();
    MPI_Test(&request, &flag, MPI_STATUS_IGNORE);
    const double tested_s = MPI_Wtime();
    MPI_Iprobe(rank, 1, MPI_COMM_WORLD, &flag, MPI_STATUS_IGNORE);
    EXPECT(tested_s - start_s > 5e-5 && MPI_Wtime() - tested_s > 5e-5);
    MPI_Send(NULL, 0, MPI_INT, rank, 0, MPI_COMM_WORLD);
    MPI_Wait(&request, MPI_STATUS_IGNORE);
    SUCCEEDS(pcoll_close(&sums));
}

/* ---- on real MPIs: one rank cannot open ------------------------------------------------------ */

static void open_level(int rank)
{
    (void)rank;
    struct pcoll *sums = NULL;
    EXPECT(try_open((struct pcoll_options){0}, &sums) == PCOLL_ERR_THREADS);
}

static void open_thread(int rank)
{
    struct pcoll *sums = NULL;
    pthread_attr_t usual, huge;
    pthread_getattr_default_np(&usual);
    pthread_attr_init(&huge);
    pthread_attr_setstacksize(&huge, SIZE_MAX / 2);
    pthread_setattr_default_np(rank == 1 ? &huge : &usual);
    EXPECT(try_open((struct pcoll_options){0}, &sums) == PCOLL_ERR_HELPER);
    pthread_setattr_default_np(&usual);
}

static rlim_t mapped_bytes(void)
{
    char pages[64];
    FILE *file = fopen("/proc/self/statm", "r");
    EXPECT(file && fgets(pages, sizeof pages, file));
    fclose(file);
    return strtoul(pages, NULL, 10) * (rlim_t)getpagesize();
}

/* Memory runs out first at the three vectors of 400 MB, and then at the receive buffers. */
static void open_memory(int rank)
{
    struct pcoll *sums = NULL;
    struct rlimit usual;
    getrlimit(RLIMIT_AS, &usual);
    for (rlim_t megabytes = 500; megabytes <= 1300; megabytes += 800) {
        if (rank == 1)
            setrlimit(RLIMIT_AS,
                      &(struct rlimit){mapped_bytes() + megabytes * 1000000, usual.rlim_max});
        EXPECT(pcoll_open(MPI_COMM_WORLD, 100000000, MPI_FLOAT, NULL, &sums) == PCOLL_ERR_MEMORY);
        setrlimit(RLIMIT_AS, &usual);
    }
}

static void run(const char *name, int rank)
{
    const struct {
        const char *name;
        void (*run)(int rank);
    } cases[] = {
        {"keep_late", keep_late},
        {"in_order", in_order},
        {"misuse", misuse},
        {"schedules", schedules},
        {"two_vectors", two_vectors},
        {"later_header", later_header},
        {"no_close", no_close},
        {"timeout", timeout},
        {"timeout_per_call", timeout_per_call},
        {"polling", polling},
        {"open_level", open_level},
        {"open_thread", open_thread},
        {"open_memory", open_memory},
    };
    size_t i = 0;
    while (strcmp(cases[i].name, name) != 0) {
        i++;
        EXPECT(i < sizeof cases / sizeof *cases);
    }
    cases[i].run(rank);
}

int main(int argc, char *argv[])
{
    int rank, threads, is_finalized;
    const bool is_single = argc > 1 && strcmp(argv[1], "single") == 0;
    MPI_Init_thread(&argc, &argv, is_single ? MPI_THREAD_SINGLE : MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    for (int i = is_single ? 2 : 1; i < argc; i++)
        run(argv[i], rank);
    MPI_Finalized(&is_finalized);
    if (!is_finalized)
        MPI_Finalize();
    puts("passed");
    return 0;
}
