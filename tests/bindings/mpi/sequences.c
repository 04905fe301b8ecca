/*
 * sequences FIRST_SEED COUNT: random legal call sequences, each on 1 to all of the ranks.
 *
 * Every gradient has an element of its own in each bucket, so the sums show which gradients a rank
 * has received and how often. The ranks do not synchronize outside the library until a sequence has
 * ended, because that would hide races.
 */
#include <string.h>

#include "expect.h"

enum { RANKS = 8, EPOCHS = 3, CALLS = 5, BUCKETS = 4, VECTORS = 2 };
enum { PER_EPOCH = RANKS * CALLS, GRADIENTS = EPOCHS * PER_EPOCH };
enum { WIDE = 2500 }; /* elements of a bucket that is too large for an eager message */

/* The state after a rest, which must be the same on all ranks that made it. */
struct snapshot {
    int64_t received[GRADIENTS];
    int64_t order; /* a hash of the sequence of sums */
    int64_t step;
};

struct vector {
    struct pcoll_options options;
    size_t width; /* elements of a bucket */
    int64_t input[BUCKETS * WIDE], sum[BUCKETS * WIDE];
    int64_t received[BUCKETS][GRADIENTS];
    int64_t posted[GRADIENTS], on_time[GRADIENTS];
    uint32_t order, step;
    struct snapshot rests[EPOCHS];
};

struct sequence {
    MPI_Comm comm;
    int rank, ranks, vectors_n, epochs_n;
    uint64_t shared, own; /* random states: the same on all ranks, and of this rank */
    bool works;
    struct pcoll *sums[VECTORS];
    struct vector vectors[VECTORS];
};

/* @return a number from 0 to @p n - 1 */
static int draw(uint64_t *state, int n)
{
    *state = *state * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
    return (int)((*state >> 33) % (uint64_t)n);
}

static bool one_in(uint64_t *state, int n)
{
    return draw(state, n) == 0;
}

static void work(struct sequence *s)
{
    if (s->works && one_in(&s->own, 2))
        usleep((unsigned)draw(&s->own, 500));
}

static const char *draw_schedule(uint64_t *state)
{
    static const char *const names[] = {"auto",  "recursive-doubling", "ring",       "rabenseifner",
                                        "swing", "two-level",          "mixed-radix"};
    return names[draw(state, sizeof names / sizeof *names)];
}

static struct pcoll_options draw_options(uint64_t *state, int ranks, bool may_skip)
{
    struct pcoll_options o = {.kind = (enum pcoll_kind)draw(state, 5), .late = PCOLL_KEEP_LATE};
    o.seed = *state;
    o.in_order = one_in(state, 3);
    may_skip = may_skip && !o.in_order;
    o.newest_step = may_skip && one_in(state, 3);
    if (o.kind == PCOLL_QUORUM || (o.kind == PCOLL_BACKUP_WORKERS && !may_skip)) {
        o.kind = PCOLL_QUORUM;
        o.drawn = 1 + draw(state, ranks);
        o.arrivals = 1 + draw(state, o.drawn);
        o.grace_s = o.arrivals < o.drawn && one_in(state, 2) ? 1e-4 : 0;
        o.grace_from_first = one_in(state, 2);
    }
    if (one_in(state, 4))
        o.late = one_in(state, 2) ? PCOLL_DROP_LATE : PCOLL_REPLACE_LATE;
    if (o.late != PCOLL_DROP_LATE && one_in(state, 3))
        o.staleness_max = 1 + (uint32_t)draw(state, 2);
    o.sync_period = one_in(state, 4) ? 2 + (uint32_t)draw(state, 3) : 0;
    o.buckets = one_in(state, 2) ? 1 : 1 + draw(state, BUCKETS);
    o.timeout_s = one_in(state, 4) ? 3600 : 0;
    o.schedule = draw_schedule(state);
    return o;
}

/* The gradients are spread over the bucket, so that every block of a schedule carries some. */
static size_t element_of(const struct vector *v, int bucket, int gradient)
{
    return (size_t)bucket * v->width + (size_t)gradient * (v->width / GRADIENTS);
}

static void receive(struct vector *v)
{
    for (int bucket = 0; bucket < v->options.buckets; bucket++) {
        for (int gradient = 0; gradient < GRADIENTS; gradient++) {
            int64_t *element = &v->sum[element_of(v, bucket, gradient)];
            v->received[bucket][gradient] += *element;
            v->order = 31 * v->order + (uint32_t)*element;
            *element = 0;
        }
    }
    int64_t others = 0;
    for (size_t i = 0; i < v->width * (size_t)v->options.buckets; i++)
        others |= v->sum[i];
    EXPECT(others == 0);
}

static void post_buckets(struct sequence *s, struct pcoll *sums, const struct vector *v)
{
    const int last = v->options.buckets - 1, shift = draw(&s->own, BUCKETS);
    for (int i = 0; i <= last; i++) {
        const int bucket = i == 0 ? last : (i + shift) % last;
        SUCCEEDS(pcoll_post_bucket(sums, bucket, v->input + element_of(v, bucket, 0)));
        work(s);
    }
}

static void step(struct sequence *s, struct pcoll *sums, struct vector *v, int gradient)
{
    struct pcoll_info info;
    const int way = draw(&s->own, 4);
    int64_t *input = way == 0 ? v->sum : v->input;
    for (int bucket = 0; bucket < v->options.buckets; bucket++)
        input[element_of(v, bucket, gradient)] = 1;
    work(s);
    if (way < 2)
        SUCCEEDS(pcoll_sum(sums, way == 0 ? MPI_IN_PLACE : input, v->sum, &info));
    else if (way == 2)
        SUCCEEDS(pcoll_post(sums, input));
    else
        post_buckets(s, sums, v);
    memset(v->input, 0, v->width * BUCKETS * sizeof *v->input);
    if (way >= 2)
        SUCCEEDS(pcoll_wait(sums, v->sum, &info));
    receive(v);
    EXPECT(v->options.in_order ? info.round == v->step : info.round >= v->step);
    EXPECT(info.next > v->step && !info.more);
    v->posted[gradient] = 1;
    v->on_time[gradient] = info.mine;
    v->step = info.next;
}

static void rest(struct sequence *s, struct pcoll *sums, struct vector *v, int epoch)
{
    struct pcoll_info info = {0};
    const bool drains = v->options.in_order || one_in(&s->own, 2);
    do {
        work(s);
        SUCCEEDS(drains ? pcoll_drain(sums, v->sum, &info) : pcoll_rest(sums, v->sum));
        receive(v);
    } while (info.more);
    SUCCEEDS(pcoll_next_step(sums, &v->step));
    EXPECT(!drains || info.next == v->step);
    for (int bucket = 1; bucket < v->options.buckets; bucket++)
        EXPECT(memcmp(v->received[bucket], v->received[0], sizeof v->received[0]) == 0);
    memcpy(v->rests[epoch].received, v->received[0], sizeof v->received[0]);
    v->rests[epoch].order = v->options.in_order ? v->order : 0;
    v->rests[epoch].step = v->step;
}

/* A rank with fewer than EPOCHS rests closes after the steps of its last epoch. */
static void make_calls(struct sequence *s)
{
    for (int epoch = 0; epoch < EPOCHS; epoch++) {
        const int calls_n = draw(one_in(&s->shared, 3) ? &s->shared : &s->own, CALLS + 1);
        for (int call = 0; call < calls_n; call++)
            for (int i = 0; i < s->vectors_n; i++)
                step(s, s->sums[i], &s->vectors[i], epoch * PER_EPOCH + s->rank * CALLS + call);
        const bool leaves = epoch == s->epochs_n;
        if ((s->vectors_n > 1 && !leaves) || one_in(&s->own, 2))
            for (int i = 0; i < s->vectors_n; i++)
                SUCCEEDS(pcoll_pause(s->sums[i]));
        if (leaves)
            break;
        for (int i = 0; i < s->vectors_n; i++)
            rest(s, s->sums[i], &s->vectors[i], epoch);
    }
    SUCCEEDS(pcoll_close_all(s->vectors_n, s->sums));
}

/* At each rest every earlier gradient has arrived once, unless it was late and the rule may lose
   it. No later gradient has arrived, and all ranks agree with rank 0. */
static void check_account(const struct sequence *s, const struct vector *v)
{
    struct snapshot reference[EPOCHS];
    memcpy(reference, v->rests, sizeof reference);
    MPI_Request request;
    MPI_Ibcast(reference, sizeof reference, MPI_BYTE, 0, s->comm, &request);
    wait_sleeping(&request);
    EXPECT(memcmp(reference, v->rests, (size_t)s->epochs_n * sizeof *reference) == 0);
    const int64_t *required = v->options.late == PCOLL_KEEP_LATE ? v->posted : v->on_time;
    for (int epoch = 0; epoch < EPOCHS; epoch++) {
        for (int gradient = 0; gradient < GRADIENTS; gradient++) {
            const int64_t n = reference[epoch].received[gradient];
            const int owner = gradient % PER_EPOCH / CALLS;
            if (gradient / PER_EPOCH > epoch || owner >= s->ranks)
                EXPECT(n == 0);
            else if (owner == s->rank)
                EXPECT(required[gradient] <= n && n <= v->posted[gradient]);
        }
    }
}

static void run(MPI_Comm comm, uint64_t seed)
{
    struct sequence *s = calloc(1, sizeof *s);
    EXPECT(s != NULL);
    s->comm = comm;
    MPI_Comm_rank(comm, &s->rank);
    MPI_Comm_size(comm, &s->ranks);
    s->shared = seed * UINT64_C(0x9e3779b97f4a7c15);
    s->own = (s->shared + (uint64_t)s->rank + 1) * UINT64_C(0xbf58476d1ce4e5b9);
    s->vectors_n = 1 + draw(&s->shared, VECTORS);
    s->works = one_in(&s->shared, 2);
    s->epochs_n = s->rank > 0 && one_in(&s->own, 6) ? draw(&s->own, EPOCHS) : EPOCHS;
    for (int i = 0; i < s->vectors_n; i++) {
        struct vector *v = &s->vectors[i];
        v->options = draw_options(&s->shared, s->ranks, s->vectors_n == 1);
        v->width = one_in(&s->shared, 3) ? WIDE : GRADIENTS;
        SUCCEEDS(pcoll_open(comm, v->width * (size_t)v->options.buckets, MPI_INT64_T, &v->options,
                            &s->sums[i]));
    }
    make_calls(s);
    for (int i = 0; i < s->vectors_n; i++)
        check_account(s, &s->vectors[i]);
    free(s);
}

int main(int argc, char *argv[])
{
    int rank, ranks, threads;
    MPI_Comm comms[RANKS]; /* of the first 1, 2, ... ranks */
    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    MPI_Comm_size(MPI_COMM_WORLD, &ranks);
    EXPECT(argc == 3 && ranks > 0 && ranks <= RANKS);
    for (int i = 0; i < ranks; i++)
        MPI_Comm_split(MPI_COMM_WORLD, rank <= i ? 0 : MPI_UNDEFINED, rank, &comms[i]);
    const long first = strtol(argv[1], NULL, 10), end = first + strtol(argv[2], NULL, 10);
    for (long seed = first; seed < end; seed++) {
        if (rank == 0)
            fprintf(stderr, "seed %ld\n", seed);
        if (rank <= seed % ranks)
            run(comms[seed % ranks], (uint64_t)seed);
    }
    for (int i = rank; i < ranks; i++)
        MPI_Comm_free(&comms[i]);
    MPI_Finalize();
    puts("passed");
    return 0;
}
