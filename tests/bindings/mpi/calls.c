/*
 * A program of a user's, against the installed library: what the header promises, on any MPI.
 */
#include <mpi.h>
#include <pcoll.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define ELEMENTS 7

#define MUST(condition)                                                                            \
    do {                                                                                           \
        if (!(condition)) {                                                                        \
            fprintf(stderr, "%s:%d: not so: %s\n", __FILE__, __LINE__, #condition);                \
            MPI_Abort(MPI_COMM_WORLD, 1);                                                          \
        }                                                                                          \
    } while (0)

static void check(int status, int line)
{
    if (status != 0) {
        fprintf(stderr, "%s:%d: %s\n", __FILE__, line, pcoll_error(status));
        sleep(1); /* launchers may lose what is written just before the end */
        MPI_Abort(MPI_COMM_WORLD, 1);
    }
}
#define CHECK(call) check(call, __LINE__)

/* The call fails, and its text says so. */
#define REFUSED(call, why) MUST(strstr(pcoll_error(call), why))

struct place {
    MPI_Comm comm;
    int rank, ranks;
};

/* ---- values -----------------------------------------------------------------------------------
 */

struct account {
    int64_t put_in, got_back[ELEMENTS];
};

static void fill(struct account *a, int64_t value, int64_t vector[ELEMENTS])
{
    a->put_in += value;
    for (int i = 0; i < ELEMENTS; i++)
        vector[i] = value * (i + 1);
}

static void count(struct account *a, const int64_t sum[ELEMENTS])
{
    for (int i = 0; i < ELEMENTS; i++)
        a->got_back[i] += sum[i];
}

/* What all have put in is what each has got back; but for rank 1 if it has left before the others.
 */
static void compare(const struct place *at, const struct account *a, bool has_left)
{
    int64_t all;
    MPI_Allreduce(&a->put_in, &all, 1, MPI_INT64_T, MPI_SUM, at->comm);
    for (int i = 0; i < ELEMENTS && !(has_left && at->rank == 1); i++)
        MUST(a->got_back[i] == all * (i + 1));
}

/* ---- calls as they should be ------------------------------------------------------------------
 */

static void call(struct pcoll *sums, struct account *a, int buckets, int64_t value,
                 struct pcoll_info *info)
{
    int64_t vector[ELEMENTS], sum[ELEMENTS];
    const uint32_t own = info->next;
    fill(a, value, vector);
    if (buckets > 1) {
        CHECK(pcoll_post_bucket(sums, 1, vector + 3));
        CHECK(pcoll_post_bucket(sums, 0, vector));
        CHECK(pcoll_wait(sums, sum, info));
    } else {
        CHECK(pcoll_sum(sums, vector, sum, info));
    }
    count(a, sum);
    MUST(info->round >= own && info->next > own);
    MUST(info->active >= info->mine);
}

/* Ranks make different numbers of calls between rests, and rank 1 leaves at the first. */
static void use(const struct place *at, struct pcoll_options o)
{
    const size_t parts[] = {3, 4};
    struct account a = {0};
    struct pcoll *sums;
    struct pcoll_info info = {0};
    int64_t sum[ELEMENTS];
    o.bucket_counts = parts;
    CHECK(pcoll_open(at->comm, ELEMENTS, MPI_INT64_T, &o, &sums));
    for (int epoch = 0; epoch < (at->rank == 1 ? 1 : 3); epoch++) {
        for (int i = (at->rank * 5 + epoch * 3) % 11; i > 0; i--) {
            usleep((unsigned)(at->rank * 7 + i * 3) % 10 * 50);
            call(sums, &a, o.buckets, (at->rank + 1) * 1000 + i, &info);
        }
        CHECK(pcoll_rest(sums, sum));
        count(&a, sum);
    }
    CHECK(pcoll_close(&sums));
    MUST(!sums);
    compare(at, &a, true);
}

static void use_all_kinds(const struct place *at)
{
    for (int buckets = 1; buckets <= 2; buckets++) {
        for (int kind = PCOLL_MAJORITY; kind <= PCOLL_SYNC; kind++) {
            if (kind == PCOLL_BACKUP_WORKERS) /* loses gradients */
                continue;
            use(at,
                (struct pcoll_options){.kind = (enum pcoll_kind)kind,
                                       .arrivals = kind == PCOLL_QUORUM ? (at->ranks + 1) / 2 : 0,
                                       .buckets = buckets});
        }
        use(at, (struct pcoll_options){.sync_period = 3, .staleness_max = 2, .buckets = buckets});
        if (at->ranks > 2)
            use(at, (struct pcoll_options){
                        .drawn = 3, .arrivals = 2, .grace_s = 1e-4, .buckets = buckets});
    }
}

/* Two vectors at once on one communicator. */
static void use_two(const struct place *at)
{
    const struct pcoll_options solo = {.kind = PCOLL_SOLO};
    struct pcoll *sums[2];
    struct pcoll_info infos[2] = {0};
    struct account accounts[2] = {0};
    int64_t sum[ELEMENTS];
    CHECK(pcoll_open(at->comm, ELEMENTS, MPI_INT64_T, &solo, &sums[0]));
    CHECK(pcoll_open(at->comm, ELEMENTS, MPI_INT64_T, NULL, &sums[1]));
    for (int step = 0; step < 20; step++) {
        usleep((unsigned)(at->rank * 100));
        for (int i = 0; i < 2; i++)
            call(sums[i], &accounts[i], 1, 1, &infos[i]);
    }
    for (int i = 0; i < 2; i++) {
        CHECK(pcoll_rest(sums[i], sum));
        count(&accounts[i], sum);
        compare(at, &accounts[i], false);
        CHECK(pcoll_close(&sums[i]));
    }
}

/* Late ranks skip what they have missed, and all come to the last step. */
static void skip_steps(const struct place *at)
{
    const struct pcoll_options newest = {.kind = PCOLL_BACKUP_WORKERS};
    struct pcoll *sums;
    struct pcoll_info info = {0};
    struct account account = {0};
    int64_t mine, least;
    CHECK(pcoll_open(at->comm, ELEMENTS, MPI_INT64_T, &newest, &sums));
    if (at->rank == 0 && at->ranks > 1) /* It begins when another rank has made five steps. */
        MPI_Recv(NULL, 0, MPI_INT, 1, 0, at->comm, MPI_STATUS_IGNORE);
    for (bool has_told = at->rank != 1; info.next < 40;) {
        usleep(100);
        call(sums, &account, 1, 1, &info);
        if (!has_told && info.next >= 5)
            MPI_Send(NULL, 0, MPI_INT, 0, 0, at->comm);
        has_told = has_told || info.next >= 5;
    }
    CHECK(pcoll_close(&sums));
    mine = account.put_in;
    MPI_Allreduce(&mine, &least, 1, MPI_INT64_T, MPI_MIN, at->comm);
    MUST(at->ranks == 1 ? least == 40 : least < 40);
}

/* ---- mistakes ---------------------------------------------------------------------------------
 */

static void open_wrongly(const struct place *at)
{
    const struct {
        struct pcoll_options options;
        const char *why;
    } cases[] = {
        {{.kind = (enum pcoll_kind)9}, "no such kind"},
        {{.drawn = at->ranks + 1}, "options.drawn"},
        {{.kind = PCOLL_QUORUM}, "must be given"},
        {{.arrivals = 2}, "options.arrivals"},
        {{.grace_s = 1}, "no effect"},
        {{.late = PCOLL_DROP_LATE, .staleness_max = 1}, "options.staleness_max"},
        {{.buckets = -1}, "options.buckets"},
        {{.timeout_s = -1}, "options.timeout_s"},
        {{.seed = (uint64_t)at->rank}, at->ranks > 1 ? "same on all ranks" : NULL},
    };
    struct pcoll *sums = NULL;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
        if (cases[i].why)
            REFUSED(pcoll_open(at->comm, 1, MPI_FLOAT, &cases[i].options, &sums), cases[i].why);
    REFUSED(pcoll_open(at->comm, 1, MPI_CHAR, NULL, &sums), "use MPI_FLOAT");
    REFUSED(pcoll_open(at->comm, (size_t)1 << 29, MPI_FLOAT, NULL, &sums), "2 GiB or more");
    REFUSED(pcoll_open(MPI_COMM_NULL, 1, MPI_FLOAT, NULL, &sums), "communicator");
    if (at->ranks > 1) /* of one rank only */
        REFUSED(pcoll_open(at->comm, 1, at->rank == 0 ? MPI_CHAR : MPI_FLOAT, NULL, &sums),
                "use MPI_FLOAT");
    MUST(!sums);
}

static void call_wrongly(const struct place *at)
{
    const struct pcoll_options two = {.buckets = 2};
    const float vector[3] = {1, 1, 1};
    float sum[3];
    struct pcoll *sums;
    CHECK(pcoll_open(at->comm, 3, MPI_FLOAT, &two, &sums));
    REFUSED(pcoll_wait(sums, sum, NULL), "nothing to wait for");
    REFUSED(pcoll_sum(sums, NULL, sum, NULL), "vector to be summed is null");
    REFUSED(pcoll_post_bucket(sums, 0, vector), "bring that first");
    REFUSED(pcoll_post_bucket(sums, 2, vector), "no such bucket");
    CHECK(pcoll_post_bucket(sums, 1, vector));
    REFUSED(pcoll_wait(sums, sum, NULL), "all its buckets");
    REFUSED(pcoll_post(sums, vector), "pcoll_wait() first");
    REFUSED(pcoll_rest(sums, sum), "pcoll_wait() first");
    REFUSED(pcoll_close(&sums), "all its buckets");
    CHECK(pcoll_post_bucket(sums, 0, vector));
    CHECK(pcoll_close(&sums)); /* nobody wants the sum */
    CHECK(pcoll_close(&sums));
    REFUSED(pcoll_sum(sums, vector, sum, NULL), "no struct pcoll");
}

static void check_all(MPI_Comm comm)
{
    struct place at = {.comm = comm};
    MPI_Comm_rank(comm, &at.rank);
    MPI_Comm_size(comm, &at.ranks);
    open_wrongly(&at);
    call_wrongly(&at);
    use_all_kinds(&at);
    use_two(&at);
    skip_steps(&at);
}

/* Rank 0 comes too late; the program ends. */
static void wait_in_vain(int rank)
{
    const struct pcoll_options options = {.kind = PCOLL_SYNC, .timeout_s = 0.02};
    const float one = 1;
    float sum;
    struct pcoll *sums;
    CHECK(pcoll_open(MPI_COMM_WORLD, 1, MPI_FLOAT, &options, &sums));
    CHECK(pcoll_sum(sums, &one, &sum, NULL));
    if (rank == 0)
        sleep(60);
    CHECK(pcoll_sum(sums, &one, &sum, NULL));
}

/* What pcoll_open() says to a program that has promised MPI to have one thread. */
static int open_with_one_thread(void)
{
    struct pcoll *sums = NULL;
    MPI_Init(NULL, NULL);
    printf("%s\n", pcoll_error(pcoll_open(MPI_COMM_WORLD, 1, MPI_FLOAT, NULL, &sums)));
    CHECK(pcoll_close(&sums));
    MPI_Finalize();
    return 0;
}

int main(int argc, char *argv[])
{
    int rank, ranks, threads;
    if (argc > 1 && strcmp(argv[1], "single") == 0)
        return open_with_one_thread();
    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    MPI_Comm_size(MPI_COMM_WORLD, &ranks);
    if (argc > 1)
        wait_in_vain(rank);
    check_all(MPI_COMM_WORLD);
    for (int first = 1; first < ranks; first++) { /* both parts at once */
        MPI_Comm part;
        MPI_Comm_split(MPI_COMM_WORLD, rank < first, -rank, &part);
        check_all(part);
        MPI_Comm_free(&part);
    }
    MPI_Finalize();
    if (rank == 0)
        printf("all as it should be\n");
    return 0;
}
