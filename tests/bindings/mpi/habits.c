/*
 * A loop with the habits of real programs, which variables of the environment turn on. Each rank
 * prints its own measurement: the number of its steps, the time in the library, and the whole time.
 */
#include <time.h>

#include "expect.h"

enum { ELEMENTS = 64, VECTORS_MAX = 8 };

struct loop {
    struct pcoll *vectors[VECTORS_MAX], *losses;
    struct pcoll_info info;
    float values[VECTORS_MAX * ELEMENTS];
    int rank, vectors_n, steps_n;
    unsigned seed;
    double inside_s;
};

/* Spinning on the processor's clock takes the same time on any machine, however busy it is. */
static void work(int us)
{
    const clock_t end = clock() + us * (CLOCKS_PER_SEC / 1000000);
    if (!setting("SPIN", 0)) {
        usleep((useconds_t)us);
        return;
    }
    while (clock() < end) {
    }
}

static void communicate(struct loop *loop, int step)
{
    const int buckets = setting("ASCENDING_BUCKETS", 0), epoch = setting("EPOCH", 0);
    const bool is_posted = buckets > 0 || setting("OVERLAP", 0), later = setting("WAIT_LATER", 0);
    const double start_s = MPI_Wtime();

    for (int i = 0; i < buckets; i++)
        pcoll_post_bucket(loop->vectors[0], i, loop->values);
    for (int i = 0; i < loop->vectors_n; i++) {
        struct pcoll *vector = loop->vectors[setting("REVERSE", 0) ? loop->vectors_n - 1 - i : i];
        if (is_posted || (later && step > 0))
            pcoll_wait(vector, loop->values, &loop->info);
        if (later)
            pcoll_post(vector, loop->values);
        else if (!is_posted)
            pcoll_sum(vector, MPI_IN_PLACE, loop->values, &loop->info);
    }
    if (epoch > 0 && step % epoch == epoch / 2)
        pcoll_sum(loop->losses, MPI_IN_PLACE, loop->values, NULL);
    loop->inside_s += MPI_Wtime() - start_s;
}

static void make_step(struct loop *loop, int step)
{
    const int us = setting("LEAST_US", 5000) +
                   rand_r(&loop->seed) % positive_setting("SPREAD_US", 10000) +
                   (loop->rank == 1 ? setting("SLOW_US", 0) : 0);
    const int parts = setting("OVERLAP", 0) ? loop->vectors_n : 1;

    for (int i = 0; i < parts; i++) {
        work(us / parts);
        const double start_s = MPI_Wtime();
        if (setting("OVERLAP", 0))
            pcoll_post(loop->vectors[i], loop->values);
        loop->inside_s += MPI_Wtime() - start_s;
    }
    communicate(loop, step);
    loop->steps_n++;
}

/* A program's own polling must take time, or this would never end under SMPI. */
static void poll_for_message(int rank)
{
    if (rank == 1) {
        usleep(1000);
        MPI_Send(&rank, 1, MPI_INT, 0, 0, MPI_COMM_WORLD);
    } else if (rank == 0) {
        for (int is_there = 0; !is_there;)
            MPI_Iprobe(1, 0, MPI_COMM_WORLD, &is_there, MPI_STATUS_IGNORE);
        MPI_Recv(&rank, 1, MPI_INT, 1, 0, MPI_COMM_WORLD, MPI_STATUS_IGNORE);
    }
}

static void open_vectors(struct loop *loop, MPI_Comm comm)
{
    const struct pcoll_options options = {.rule = getenv("RULE"),
                                          .buckets = setting("ASCENDING_BUCKETS", 0)};
    const struct pcoll_options waiting = {.kind = PCOLL_SYNC};
    int status = setting("EPOCH", 0) ? pcoll_open(comm, 1, MPI_FLOAT, &waiting, &loop->losses) : 0;

    work(setting("PREPARE_US", 0));
    for (int i = 0; status == 0 && i < loop->vectors_n; i++)
        status = pcoll_open(comm, ELEMENTS * (size_t)(i == setting("LARGEST", -1) ? 4 : 1),
                            MPI_FLOAT, &options, &loop->vectors[i]);
    if (status != 0)
        abort();
}

static void train(MPI_Comm comm, int rank)
{
    struct loop loop = {
        .rank = rank, .vectors_n = setting("VECTORS", 1), .seed = (unsigned)rank + 1};

    open_vectors(&loop, comm);
    const double start_s = MPI_Wtime();
    for (int step = 0; step < setting("STEPS", 128);) {
        make_step(&loop, step);
        step = setting("FOLLOW_NEXT", 0) ? (int)loop.info.next : step + 1;
    }
    printf("%d %.9f %.9f\n", loop.steps_n, loop.inside_s, MPI_Wtime() - start_s);
    pcoll_close_all(loop.vectors_n, loop.vectors);
    pcoll_close(&loop.losses);
}

int main(int argc, char **argv)
{
    int threads, rank;
    MPI_Comm comm;

    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    MPI_Comm_split(MPI_COMM_WORLD, rank % positive_setting("GROUPS_N", 1), rank, &comm);
    for (int phase = 0; phase < setting("PHASES", 1); phase++)
        train(comm, rank);
    poll_for_message(rank);
    MPI_Comm_free(&comm);
    return MPI_Finalize();
}
