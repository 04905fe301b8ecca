/*
 * What pcoll.h says about newest_sum, info.mine and pcoll_pause(), on four ranks under SMPI.
 */
#include "expect.h"

/* @return how many averages of weights that are all 1 differ from 1, on all ranks together */
static int count_wrong_averages(int rank, enum pcoll_when_late late, int buckets)
{
    enum { N = 20000, STEPS = 40 };
    const size_t counts[] = {N - 1, 1};
    const struct pcoll_options options = {.newest_sum = true,
                                          .late = late,
                                          .buckets = buckets,
                                          .bucket_counts = buckets > 1 ? counts : NULL};
    int64_t *weights = calloc(N, sizeof *weights);
    EXPECT(weights != NULL);
    struct pcoll *sums;
    struct pcoll_info info;
    uint32_t state = 1 + 7919 * (uint32_t)rank;
    int wrong = 0;
    SUCCEEDS(pcoll_open(MPI_COMM_WORLD, N, MPI_INT64_T, &options, &sums));
    for (int step = 0; step < STEPS; step++) {
        state = 1664525 * state + 1013904223;
        usleep(state >> 24);
        weights[0] = weights[N - 1] = 1;
        SUCCEEDS(pcoll_sum(sums, MPI_IN_PLACE, weights, &info));
        wrong += weights[0] != info.active + info.late || weights[N - 1] != weights[0];
    }
    SUCCEEDS(pcoll_close(&sums));
    free(weights);
    MPI_Allreduce(MPI_IN_PLACE, &wrong, 1, MPI_INT, MPI_SUM, MPI_COMM_WORLD);
    return wrong;
}

/* Rank 0 starts round 0, and waits for its sum only after the others have run round 1. */
static void check_mine(int rank, bool in_order)
{
    const struct pcoll_options options = {
        .kind = PCOLL_SOLO, .late = PCOLL_DROP_LATE, .in_order = in_order};
    struct pcoll *sums;
    struct pcoll_info info;
    int64_t gradient = rank == 0, sum;
    SUCCEEDS(pcoll_open(MPI_COMM_WORLD, 1, MPI_INT64_T, &options, &sums));
    if (rank == 0) {
        SUCCEEDS(pcoll_post(sums, &gradient));
        sleep(2);
        SUCCEEDS(pcoll_wait(sums, &sum, &info));
        EXPECT(sum == 1 && info.round == (in_order ? 0 : 1) && info.mine == in_order);
        SUCCEEDS(pcoll_sum(sums, &gradient, &sum, &info));
        EXPECT(sum == 0 && info.round == 1 && !info.mine);
    } else {
        sleep(1);
        for (int step = 0; step < 2; step++)
            SUCCEEDS(pcoll_sum(sums, &gradient, &sum, NULL));
    }
    SUCCEEDS(pcoll_close(&sums));
}

/* Rank 0 writes a checkpoint for 10 s, before or after it completes its rest.
   @return the whole seconds until the step after the rest is complete */
static int time_checkpoint(int rank, enum pcoll_kind kind, bool is_before)
{
    struct pcoll *sums;
    int64_t value = 1;
    SUCCEEDS(
        pcoll_open(MPI_COMM_WORLD, 1, MPI_INT64_T, &(struct pcoll_options){.kind = kind}, &sums));
    const double begin_s = MPI_Wtime();
    if (rank == 0) {
        SUCCEEDS(pcoll_pause(sums));
        sleep(is_before ? 10 : 0);
        SUCCEEDS(pcoll_rest(sums, &value));
        sleep(is_before ? 0 : 10);
    } else {
        SUCCEEDS(pcoll_sum(sums, &value, &value, NULL));
        SUCCEEDS(pcoll_rest(sums, &value));
        EXPECT(MPI_Wtime() - begin_s < 0.001);
    }
    SUCCEEDS(pcoll_sum(sums, &value, &value, NULL));
    const int seconds = (int)(MPI_Wtime() - begin_s + 0.001);
    SUCCEEDS(pcoll_close(&sums));
    return seconds;
}

int main(int argc, char *argv[])
{
    int rank;
    MPI_Init(&argc, &argv);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    EXPECT(count_wrong_averages(rank, PCOLL_REPLACE_LATE, 1) == 0);
    EXPECT(count_wrong_averages(rank, PCOLL_ADD_LATE, 1) > 0);
    EXPECT(count_wrong_averages(rank, PCOLL_REPLACE_LATE, 2) > 0);
    check_mine(rank, false);
    check_mine(rank, true);
    EXPECT(time_checkpoint(rank, PCOLL_SYNC, true) == 10);
    EXPECT(time_checkpoint(rank, PCOLL_SOLO, true) == 10);
    EXPECT(time_checkpoint(rank, PCOLL_SOLO, false) == (rank == 0 ? 10 : 0));
    MPI_Finalize();
    puts("passed");
    return 0;
}
