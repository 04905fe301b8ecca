/*
 * A training loop whose shape is set by environment variables. With BY_HAND it sleeps for the times
 * that delays.py and benchmarks/delay_table.py otherwise give it in PCOLL_DELAYS. Each rank prints
 * its clock, or why it could not open a vector.
 */
#include <locale.h>

#include "expect.h"

enum { ELEMENTS = 64, VECTORS_MAX = 3 };
enum { LOSS_KEPT_OPEN = 1, LOSS_REOPENED };

struct loop {
    MPI_Comm comm;
    int rank, vectors_n;
    struct pcoll_options options;
    struct pcoll *vectors[VECTORS_MAX], *loss;
    float values[ELEMENTS];
};

static int open_vectors(struct loop *l)
{
    int status = PCOLL_SUCCESS;
    for (int i = 0; i < l->vectors_n && status == PCOLL_SUCCESS; i++)
        status = pcoll_open(l->comm, ELEMENTS, MPI_FLOAT, &l->options, &l->vectors[i]);
    return status;
}

static void open_loss(struct loop *l)
{
    SUCCEEDS(pcoll_open(l->comm, (size_t)setting("LOSS_ELEMENTS", 1), MPI_FLOAT,
                        &(struct pcoll_options){.rule = "sync"}, &l->loss));
}

static void sum_loss(struct loop *l, int times)
{
    for (int i = 0; l->loss && i < times; i++)
        SUCCEEDS(pcoll_sum(l->loss, MPI_IN_PLACE, l->values, NULL));
}

/* @return the next step */
static uint32_t make_step(struct loop *l)
{
    struct pcoll_info info = {0};
    for (int i = 0; i < l->vectors_n; i++) {
        for (int bucket = l->options.buckets - 1; bucket >= 0; bucket--)
            SUCCEEDS(pcoll_post_bucket(l->vectors[i], bucket, l->values));
        SUCCEEDS(l->options.buckets > 0 ? pcoll_wait(l->vectors[i], l->values, &info)
                                        : pcoll_sum(l->vectors[i], MPI_IN_PLACE, l->values, &info));
    }
    sum_loss(l, setting("LOSSES_PER_STEP", 0));
    return info.next;
}

static void run_epoch(struct loop *l, uint32_t first, uint32_t end)
{
    const uint32_t offset = setting("REOPEN", 0) ? first : 0, rank = (uint32_t)l->rank;
    const bool by_hand = setting("BY_HAND", 0);
    for (uint32_t step = first; step < end; step = offset + make_step(l)) {
        if (by_hand)
            usleep(1000 + (rank + 3) * (step + 7) * 7919U % 9001);
    }
    for (int i = 0; i < l->vectors_n; i++)
        SUCCEEDS(pcoll_pause(l->vectors[i]));
    for (int i = 0; i < l->vectors_n; i++)
        SUCCEEDS(pcoll_rest(l->vectors[i], l->values));
}

static void train(struct loop *l)
{
    const uint32_t steps = (uint32_t)setting("STEPS", 8), epochs = (uint32_t)setting("EPOCHS", 1);
    const int loss = setting("LOSS", 0);
    if (loss == LOSS_KEPT_OPEN)
        open_loss(l);
    sum_loss(l, setting("LOSSES_BEFORE", 0));
    for (uint32_t epoch = 0; epoch < epochs; epoch++) {
        if (!l->vectors[0])
            SUCCEEDS(open_vectors(l));
        run_epoch(l, epoch * steps, (epoch + 1) * steps);
        if (loss == LOSS_REOPENED)
            open_loss(l);
        sum_loss(l, setting("LOSS_STEPS", 1));
        if (loss == LOSS_REOPENED)
            SUCCEEDS(pcoll_close(&l->loss));
        if (setting("REOPEN", 0))
            SUCCEEDS(pcoll_close_all(l->vectors_n, l->vectors));
    }
    printf("%d %.9f\n", l->rank, MPI_Wtime());
    SUCCEEDS(pcoll_close_all(l->vectors_n, l->vectors));
    SUCCEEDS(pcoll_close(&l->loss));
}

int main(int argc, char **argv)
{
    struct loop l = {.vectors_n = setting("VECTORS", 1),
                     .options = {.rule = getenv("RULE"),
                                 .buckets = setting("BUCKETS", 0),
                                 .timeout_s = setting("TIMEOUT", 0)}};
    int threads;
    MPI_Init_thread(&argc, &argv, MPI_THREAD_MULTIPLE, &threads);
    MPI_Comm_rank(MPI_COMM_WORLD, &l.rank);
    if (l.rank == 1 && getenv("DELAYS_OF_RANK_1"))
        setenv("PCOLL_DELAYS", getenv("DELAYS_OF_RANK_1"), 1);
    if (setting("OWN_LOCALE", 0))
        EXPECT(setlocale(LC_NUMERIC, "") && *localeconv()->decimal_point == ',');
    l.comm = MPI_COMM_WORLD;
    if (setting("GROUPS_N", 1) > 1)
        MPI_Comm_split(MPI_COMM_WORLD, l.rank % positive_setting("GROUPS_N", 1), -l.rank, &l.comm);
    const int status = open_vectors(&l);
    if (status == PCOLL_SUCCESS)
        train(&l);
    else
        printf("%d %s\n", status, pcoll_error(status));
    if (l.comm != MPI_COMM_WORLD)
        MPI_Comm_free(&l.comm);
    return MPI_Finalize();
}
