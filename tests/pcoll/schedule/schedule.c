/*
 * Schedules without communication: every rank's table is run by a simulator of matched steps, for
 * every number of ranks up to 70 and counts around it. Sums are exact integers; ranges are checked.
 */
#include <stdlib.h>
#include <string.h>

#include <criterion/criterion.h>
#include <criterion/new/assert.h>

#include "sim/pcoll/schedule/schedule.h"

#define RANKS_MAX 70

struct run {
    int ranks;
    size_t count;
    struct pcoll_schedule *schedules[RANKS_MAX];
    int at[RANKS_MAX];    /* step of each rank */
    bool sent[RANKS_MAX]; /* its block is in flight */
    long *values;         /* ranks x count */
    long *flight;         /* ranks x count, the block as it was when sent */
    int flight_n[RANKS_MAX];
    size_t words; /* elements sent, all ranks */
};

static long *of(long *all, const struct run *run, int rank)
{
    return all + (size_t)rank * run->count;
}

/* Has the sender of this step put its block in flight for us? */
static bool block_is_there(const struct run *run, int rank, const struct pcoll_step *step)
{
    int s = step->receive_from;
    if (!run->sent[s] || run->at[s] >= run->schedules[s]->steps_n)
        return false;
    const struct pcoll_step out = pcoll_schedule_step(run->schedules[s], run->at[s]);
    return out.send_to == rank && out.send_number == step->receive_number;
}

/* One pass over all ranks: send what can be sent, finish steps whose block is there and whose own
   block has been read. @return true if anything happened */
static bool pass(struct run *run)
{
    bool moved = false;
    static bool read_by_receiver[RANKS_MAX];
    memset(read_by_receiver, 0, sizeof read_by_receiver);
    for (int r = 0; r < run->ranks; r++) {
        if (run->at[r] == run->schedules[r]->steps_n || run->sent[r])
            continue;
        const struct pcoll_step step = pcoll_schedule_step(run->schedules[r], run->at[r]);
        if (step.send_to != PCOLL_NOBODY) {
            long *block = of(run->flight, run, r);
            for (int n = 0; n < step.pieces_n; n++) {
                const struct pcoll_range piece = pcoll_sent_piece(run->schedules[r], &step, n);
                memcpy(block, of(run->values, run, r) + piece.first, piece.n * sizeof(long));
                block += piece.n;
            }
            run->words += step.send_n;
        }
        run->sent[r] = true;
        moved = true;
    }
    static bool done[RANKS_MAX];
    for (int r = 0; r < run->ranks; r++) {
        done[r] = false;
        if (run->at[r] == run->schedules[r]->steps_n)
            continue;
        const struct pcoll_step step = pcoll_schedule_step(run->schedules[r], run->at[r]);
        bool receiver_ready = true;
        if (step.send_to != PCOLL_NOBODY) {
            const int to = step.send_to;
            receiver_ready = run->at[to] < run->schedules[to]->steps_n;
            if (receiver_ready) {
                const struct pcoll_step in = pcoll_schedule_step(run->schedules[to], run->at[to]);
                receiver_ready = in.receive_from == r && in.receive_number == step.send_number;
                if (receiver_ready)
                    cr_assert(eq(sz, in.receive_n, step.send_n), "block sizes of a pair differ");
            }
        }
        done[r] =
            receiver_ready && (step.receive_from == PCOLL_NOBODY || block_is_there(run, r, &step));
    }
    for (int r = 0; r < run->ranks; r++) {
        if (!done[r])
            continue;
        const struct pcoll_step step = pcoll_schedule_step(run->schedules[r], run->at[r]);
        if (step.receive_from == PCOLL_NOBODY)
            continue;
        const long *block = of(run->flight, run, step.receive_from);
        for (int n = 0; n < step.pieces_n; n++) {
            const struct pcoll_range piece = pcoll_received_piece(run->schedules[r], &step, n);
            long *range = of(run->values, run, r) + piece.first;
            cr_assert(piece.first + piece.n <= run->count);
            for (size_t i = 0; i < piece.n; i++)
                range[i] = step.op == PCOLL_COPY ? block[i] : range[i] + block[i];
            block += piece.n;
        }
    }
    for (int r = 0; r < run->ranks; r++) {
        if (done[r]) {
            run->at[r]++;
            run->sent[r] = false;
            moved = true;
        }
    }
    return moved;
}

static size_t run_schedule(enum pcoll_schedule_kind kind, int ranks, int node_ranks, size_t count)
{
    struct run run = {.ranks = ranks, .count = count};
    run.values = calloc((size_t)ranks * count + 1, sizeof(long));
    run.flight = calloc((size_t)ranks * count + 1, sizeof(long));
    for (int r = 0; r < ranks; r++) {
        const struct pcoll_schedule_of whose = {r, ranks, node_ranks, count};
        cr_assert(eq(int, pcoll_schedule_create(kind, &whose, &run.schedules[r]), 0));
        cr_assert(run.schedules[r]->legs_n <= PCOLL_LEGS_MAX);
        for (size_t i = 0; i < count; i++)
            of(run.values, &run, r)[i] = (long)(r + 1) * 1000 + (long)i;
    }
    while (pass(&run)) {
    }
    for (int r = 0; r < ranks; r++) {
        cr_assert(eq(int, run.at[r], run.schedules[r]->steps_n),
                  "schedule %d P=%d n=%zu: rank %d stops in step %d", (int)kind, ranks, count, r,
                  run.at[r]);
        for (size_t i = 0; i < count; i++) {
            long expected = (long)ranks * (ranks + 1) / 2 * 1000 + (long)ranks * (long)i;
            cr_assert(eq(long, of(run.values, &run, r)[i], expected),
                      "schedule %d P=%d n=%zu rank %d", (int)kind, ranks, count, r);
        }
    }
    for (int r = 0; r < ranks; r++)
        pcoll_schedule_destroy(run.schedules[r]);
    free(run.values);
    free(run.flight);
    return run.words;
}

Test(schedule, every_kind_sums_for_every_number_of_ranks)
{
    for (int kind = 0; kind < PCOLL_SCHEDULE_LAST; kind++) {
        for (int p = 1; p <= RANKS_MAX; p++) {
            const size_t counts[] = {0, 1, (size_t)p - 1, (size_t)p, (size_t)p + 1, 131};
            for (size_t c = 0; c < sizeof counts / sizeof *counts; c++)
                run_schedule((enum pcoll_schedule_kind)kind, p, 1, counts[c]);
        }
    }
}

/* Also where not all nodes have as many, and with blocks that are long enough for rings. */
Test(schedule, two_levels_sum_on_nodes_of_any_size)
{
    for (int p = 2; p <= RANKS_MAX; p++)
        for (int on_node = 2; on_node <= 9; on_node++)
            run_schedule(PCOLL_TWO_LEVEL, p, on_node, (size_t)p + 1);
    run_schedule(PCOLL_TWO_LEVEL, 10, 2, 10 * 65536 + 3);
}

/* The long vector takes a ring of 5, which short ones fold. */
Test(schedule, mixed_radix_sums_on_nodes_of_any_size)
{
    for (int p = 2; p <= RANKS_MAX; p++)
        for (int on_node = 2; on_node <= 6; on_node++)
            run_schedule(PCOLL_MIXED_RADIX, p, on_node, (size_t)p + 1);
    run_schedule(PCOLL_MIXED_RADIX, 5, 1, 5 * 262144 + 3);
}

/* Messages of a rank and elements that leave it, to other nodes and in all. */
Test(schedule, two_levels_spare_the_way_between_nodes)
{
    static const struct {
        int ranks, on_node, steps;
        size_t between;
    } cases[] = {
        {32, 8, 10, 2 * 3}, {1024, 8, 20, 2 * 127}, {24, 8, 10, 2 * 2}, {30, 6, 14, 2 * 4}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const int p = cases[i].ranks, on_node = cases[i].on_node;
        const size_t block = 65536;
        const struct pcoll_schedule_of whose = {1, p, on_node, block * (size_t)p};
        struct pcoll_schedule *s;
        size_t between = 0, all = 0;
        cr_assert(eq(int, pcoll_schedule_create(PCOLL_TWO_LEVEL, &whose, &s), 0));
        cr_expect(eq(int, s->steps_n, cases[i].steps), "%d ranks", p);
        for (int step = 0; step < s->steps_n; step++) {
            const struct pcoll_step at = pcoll_schedule_step(s, step);
            all += at.send_n;
            between += at.send_to / on_node != 0 ? at.send_n : 0;
        }
        cr_expect(eq(sz, all, 2 * block * (size_t)(p - 1)), "%d ranks", p);
        cr_expect(eq(sz, between, block * cases[i].between), "%d ranks", p);
        pcoll_schedule_destroy(s);
    }
}

Test(schedule, traffic_is_the_closed_form)
{
    for (int log2 = 0; log2 <= 6; log2++) {
        const size_t p = (size_t)1 << log2, n = 64 * 3;
        cr_assert(
            eq(sz, run_schedule(PCOLL_RECURSIVE_DOUBLING, (int)p, 1, n), p * n * (size_t)log2));
        cr_assert(eq(sz, run_schedule(PCOLL_RING, (int)p, 1, n), 2 * n * (p - 1)));
        cr_assert(eq(sz, run_schedule(PCOLL_RABENSEIFNER, (int)p, 1, n), 2 * n * (p - 1)));
    }
    /* 12 = 8 + 4: four ranks give and get the whole vector, eight run the core. */
    cr_assert(eq(sz, run_schedule(PCOLL_RECURSIVE_DOUBLING, 12, 1, 10), (8 * 3 + 2 * 4) * 10));
}

/* Each rank begins with its own block of the vector and ends with all of them. */
static size_t run_allgather(int ranks, size_t count)
{
    struct run run = {.ranks = ranks, .count = count};
    run.values = calloc((size_t)ranks * count + 1, sizeof(long));
    run.flight = calloc((size_t)ranks * count + 1, sizeof(long));
    for (int r = 0; r < ranks; r++) {
        const struct pcoll_schedule_of whose = {r, ranks, 1, count};
        cr_assert(eq(int, pcoll_schedule_create(PCOLL_ALLGATHER, &whose, &run.schedules[r]), 0));
        for (size_t i = pcoll_block_first(count, ranks, r);
             i < pcoll_block_first(count, ranks, r + 1); i++)
            of(run.values, &run, r)[i] = 7 * (long)i + 1;
    }
    while (pass(&run)) {
    }
    for (int r = 0; r < ranks; r++) {
        cr_assert(eq(int, run.at[r], run.schedules[r]->steps_n), "P=%d: rank %d stops in step %d",
                  ranks, r, run.at[r]);
        for (size_t i = 0; i < count; i++)
            cr_assert(eq(long, of(run.values, &run, r)[i], 7 * (long)i + 1), "P=%d n=%zu rank %d",
                      ranks, count, r);
        pcoll_schedule_destroy(run.schedules[r]);
    }
    free(run.values);
    free(run.flight);
    return run.words;
}

Test(schedule, allgather_gathers_for_every_number_of_ranks)
{
    for (int p = 1; p <= RANKS_MAX; p++) {
        const size_t counts[] = {0, 1, (size_t)p - 1, (size_t)p, 3 * (size_t)p, 131};
        for (size_t c = 0; c < sizeof counts / sizeof *counts; c++)
            run_allgather(p, counts[c]);
    }
    for (int log2 = 0; log2 <= 6; log2++) {
        const size_t p = (size_t)1 << log2, k = 5;
        cr_assert(eq(sz, run_allgather((int)p, p * k), p * k * (p - 1)));
    }
}

Test(schedule, blocks_cover_the_vector)
{
    for (int n = 1; n <= 20; n++) {
        for (size_t count = 0; count <= 50; count++) {
            size_t sum = 0;
            for (int i = 0; i < n; i++) {
                cr_assert(eq(sz, pcoll_block_first(count, n, i), sum));
                const size_t block = pcoll_block_first(count, n, i + 1) - sum;
                cr_assert(block <= count / (size_t)n + 1);
                sum += block;
            }
            cr_assert(eq(sz, sum, count));
        }
    }
}

Test(schedule, bad_arguments_are_refused)
{
    static const struct pcoll_schedule_of bad[] = {
        {0, 0, 1, 1}, {3, 3, 1, 1}, {-1, 3, 1, 1}, {0, 3, -1, 1}};
    static const struct pcoll_schedule_of good = {0, 3, 1, 1};
    struct pcoll_schedule *s = NULL;
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        cr_assert(eq(int, pcoll_schedule_create(PCOLL_RING, &bad[i], &s), PCOLL_EARGUMENT));
    cr_assert(eq(int, pcoll_schedule_create(PCOLL_SCHEDULE_LAST, &good, &s), PCOLL_EARGUMENT));
    cr_assert(eq(ptr, s, NULL));
}
