/*
 * marked [KEY=VALUE...]: a training loop that knows the true staleness of its gradients, because
 * each of them is a mark in an element of its own. The rule comes from the variable RULE.
 *
 *   steps=N    the number of steps (60)
 *   first=N    the first step that the printed figures cover (0)
 *   buckets=N  post the gradient in N buckets, during the last half of a step's own time
 *   rest=N     rest whenever N further steps have passed
 *   skip=1     set newest_step
 *   in_order=1 set in_order
 *   timeout=N  set timeout_s
 *   us=N       the mean own time of a step in microseconds (1000); each step draws its own
 *   slow=N     make the last rank N times as slow
 *   leave=1    close without a final rest, so that gradients are left over
 *   rows=1     also print "row RANK STEP STALENESS" for each gradient; -1 if nobody received it
 *
 * Staleness is counted in steps, and the round that closes a rest counts as the next step. The
 * share on time refers to all gradients that were computed.
 */
#include <limits.h>
#include <string.h>

#include "expect.h"

#define UNSEEN INT_MAX

struct loop {
    int rank, ranks, steps, buckets, marks_n;
    float *gradient, *sum; /* each bucket has an element for each rank and step */
    int *copies;           /* for each mark, the buckets in which it has arrived */
    int *seen;             /* ... and the step in whose sum it was complete, or UNSEEN */
    int *unused;           /* for each mark, 0 if that gradient was computed and otherwise 1 */
    struct pcoll *sums;
    struct pcoll_info info;
    unsigned random;
};

static int option(char *const *words, const char *key, int otherwise)
{
    const size_t length = strlen(key);
    for (words++; *words; words++)
        if (strncmp(*words, key, length) == 0 && (*words)[length] == '=')
            return (int)strtol(*words + length + 1, NULL, 10);
    return otherwise;
}

static void *allocate(int n, size_t size)
{
    void *memory = calloc((size_t)n, size);
    if (!memory)
        abort();
    return memory;
}

/* A sum can hold several rounds. But the first rank to go beyond a round has received no later
   one, so the least `seen` of all ranks is exact. */
static void read_marks(struct loop *loop)
{
    for (int bucket = 0; bucket < loop->buckets; bucket++) {
        for (int mark = 0; mark < loop->marks_n; mark++) {
            const int copies = (int)loop->sum[bucket * loop->marks_n + mark];
            loop->copies[mark] += copies;
            EXPECT(loop->copies[mark] <= loop->buckets);
            if (copies > 0 && loop->copies[mark] == loop->buckets)
                loop->seen[mark] = (int)loop->info.round;
        }
    }
}

static void make_step(struct loop *loop, unsigned mean_us)
{
    const int mark = loop->rank * loop->steps + (int)loop->info.next;
    loop->random = loop->random * 1103515245 + 12345;
    const unsigned us = (loop->random >> 8) % (2 * mean_us + 1);
    loop->unused[mark] = 0;
    usleep(loop->buckets > 1 ? us / 2 : us);
    for (int bucket = loop->buckets - 1; bucket >= 0; bucket--) {
        float *part = loop->gradient + bucket * loop->marks_n;
        part[mark] = 1;
        if (loop->buckets > 1)
            SUCCEEDS(pcoll_post_bucket(loop->sums, bucket, part));
        else
            SUCCEEDS(pcoll_sum(loop->sums, part, loop->sum, &loop->info));
        part[mark] = 0;
        if (bucket > 0)
            usleep(us / 2 / (unsigned)(loop->buckets - 1));
    }
    if (loop->buckets > 1)
        SUCCEEDS(pcoll_wait(loop->sums, loop->sum, &loop->info));
    read_marks(loop);
}

static void rest(struct loop *loop)
{
    do {
        SUCCEEDS(pcoll_drain(loop->sums, loop->sum, &loop->info));
        read_marks(loop);
    } while (loop->info.more);
}

static void train(struct loop *loop, char *const *words)
{
    const int slowness = loop->rank == loop->ranks - 1 ? option(words, "slow", 1) : 1;
    const int period = option(words, "rest", loop->steps);
    for (int end = 0; end < loop->steps;) {
        end = end + period < loop->steps ? end + period : loop->steps;
        while ((int)loop->info.next < end)
            make_step(loop, (unsigned)(slowness * option(words, "us", 1000)));
        if (end < loop->steps || !option(words, "leave", 0))
            rest(loop);
    }
}

static void reduce_to_least(int *values, int n)
{
    int *mine = memcpy(allocate(n, sizeof *mine), values, (size_t)n * sizeof *mine);
    MPI_Reduce(mine, values, n, MPI_INT, MPI_MIN, 0, MPI_COMM_WORLD);
    free(mine);
}

static void print_truth(const struct loop *loop, int first, bool prints_rows)
{
    int computed = 0, received = 0, on_time = 0, most = 0;
    double total = 0;
    for (int mark = 0; mark < loop->marks_n; mark++) {
        const int step = mark % loop->steps;
        const int staleness = loop->seen[mark] == UNSEEN ? -1 : loop->seen[mark] - step;
        if (loop->unused[mark] || step < first)
            continue;
        if (prints_rows)
            printf("row %d %d %d\n", mark / loop->steps, step, staleness);
        computed++;
        received += staleness >= 0;
        on_time += staleness == 0;
        total += staleness > 0 ? staleness : 0;
        most = staleness > most ? staleness : most;
    }
    printf("staleness_mean %.9f\nstaleness_max %d\non_time_share %.9f\n",
           received ? total / received : 0, most, computed ? (double)on_time / computed : 0);
    printf("computed %d\nreceived %d\non_time %d\n", computed, received, on_time);
}

static void create_marks(struct loop *loop)
{
    loop->marks_n = loop->ranks * loop->steps;
    loop->gradient = allocate(loop->buckets * loop->marks_n, sizeof(float));
    loop->sum = allocate(loop->buckets * loop->marks_n, sizeof(float));
    loop->copies = allocate(loop->marks_n, sizeof(int));
    loop->seen = allocate(loop->marks_n, sizeof(int));
    loop->unused = allocate(loop->marks_n, sizeof(int));
    for (int mark = 0; mark < loop->marks_n; mark++) {
        loop->seen[mark] = UNSEEN;
        loop->unused[mark] = 1;
    }
}

int main(int argc, char *argv[])
{
    int threads;
    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    struct loop loop = {.steps = option(argv, "steps", 60), .buckets = option(argv, "buckets", 1)};
    const struct pcoll_options options = {.rule = getenv("RULE"),
                                          .buckets = loop.buckets,
                                          .newest_step = option(argv, "skip", 0),
                                          .in_order = option(argv, "in_order", 0),
                                          .timeout_s = option(argv, "timeout", 0)};
    MPI_Comm_rank(MPI_COMM_WORLD, &loop.rank);
    MPI_Comm_size(MPI_COMM_WORLD, &loop.ranks);
    loop.random = 2654435761U * (unsigned)(loop.rank + 1);
    create_marks(&loop);

    const size_t count = (size_t)loop.buckets * (size_t)loop.marks_n;
    SUCCEEDS(pcoll_open(MPI_COMM_WORLD, count, MPI_FLOAT, &options, &loop.sums));
    const double opened_s = MPI_Wtime();
    train(&loop, argv);
    const double trained_s = MPI_Wtime();
    SUCCEEDS(pcoll_close(&loop.sums));
    const double closed_s = MPI_Wtime();

    reduce_to_least(loop.seen, loop.marks_n);
    reduce_to_least(loop.unused, loop.marks_n);
    if (loop.rank == 0) {
        print_truth(&loop, option(argv, "first", 0), option(argv, "rows", 0));
        printf("opened_s %.17g\ntrained_s %.17g\nclosed_s %.17g\n", opened_s, trained_s, closed_s);
    }
    free(loop.gradient);
    free(loop.sum);
    free(loop.copies);
    free(loop.seen);
    free(loop.unused);
    MPI_Finalize();
    return 0;
}
