/*
 * Swing on even numbers of ranks: its sums, its traffic, and its definition.
 */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <criterion/criterion.h>

#include "sim/pcoll/schedule/schedule.h"

#define STEPS_MAX 11

static int steps_of(int ranks)
{
    int steps = 0;
    while (INT64_C(1) << steps < ranks)
        steps++;
    return steps;
}

static int partner_of(int rank, int step, int ranks)
{
    int64_t distance = 0, power = 1;
    for (int i = 0; i <= step; i++, power *= -2)
        distance += power;
    return (int)((rank + INT64_C(2) * ranks + (rank % 2 == 0 ? distance : -distance)) % ranks);
}

static struct pcoll_schedule *create(int rank, int ranks, size_t count)
{
    const struct pcoll_schedule_of of = {.rank = rank, .ranks = ranks, .count = count};
    struct pcoll_schedule *schedule;
    if (pcoll_schedule_create(PCOLL_SWING, &of, &schedule) != PCOLL_OK)
        abort();
    return schedule;
}

/* The hash depends on the order of the additions, as the bits of a floating-point sum do. */
struct element {
    uint64_t sum, hash;
};

static uint64_t mix(uint64_t x)
{
    x = (x ^ x >> 31) * UINT64_C(0x9e3779b97f4a7c15);
    return x ^ x >> 29;
}

/* @return whether both ends agree on the message and its size */
static bool transfer(const struct pcoll_schedule *from, const struct pcoll_schedule *to, int step,
                     struct element *vectors)
{
    const struct pcoll_step out = pcoll_schedule_step(from, step),
                            in = pcoll_schedule_step(to, step);
    const struct element *theirs = vectors + (size_t)from->rank * from->count;
    struct element *own = vectors + (size_t)to->rank * to->count;
    size_t elements = 0;

    for (int piece = 0; piece < in.pieces_n; piece++) {
        const struct pcoll_range sent = pcoll_sent_piece(from, &out, piece),
                                 range = pcoll_received_piece(to, &in, piece);
        if (sent.first != range.first || sent.n != range.n)
            return false;
        for (size_t i = range.first; i < range.first + range.n; i++)
            own[i] = in.op == PCOLL_COPY ? theirs[i]
                                         : (struct element){own[i].sum + theirs[i].sum,
                                                            mix(own[i].hash) + theirs[i].hash};
        elements += range.n;
    }
    return out.send_to == to->rank && in.receive_from == from->rank && out.send_n == elements &&
           in.receive_n == elements;
}

static void expect_the_sum(int ranks, size_t count)
{
    struct pcoll_schedule **schedules = calloc((size_t)ranks, sizeof(struct pcoll_schedule *));
    struct element *vectors = calloc((size_t)ranks * count, sizeof *vectors);
    const int steps = steps_of(ranks);
    uint64_t sum = 0;
    bool is_right = true;

    for (int rank = 0; rank < ranks; rank++) {
        const uint64_t value = mix((uint64_t)rank + 1);
        schedules[rank] = create(rank, ranks, count);
        is_right &= schedules[rank]->steps_n == 2 * steps;
        for (size_t i = 0; i < count; i++)
            vectors[(size_t)rank * count + i] = (struct element){value * (2 * i + 1), value};
        sum += value;
    }
    for (int step = 0; is_right && step < 2 * steps; step++) {
        const int level = step < steps ? step : 2 * steps - 1 - step;
        for (int rank = 0; rank < ranks; rank++)
            is_right &=
                transfer(schedules[partner_of(rank, level, ranks)], schedules[rank], step, vectors);
    }
    for (size_t i = 0; i < count; i++)
        is_right &= vectors[i].sum == sum * (2 * i + 1);
    for (int rank = 0; rank < ranks; rank++) {
        is_right &= memcmp(vectors, vectors + (size_t)rank * count, count * sizeof *vectors) == 0;
        pcoll_schedule_destroy(schedules[rank]);
    }
    free(vectors);
    free(schedules);
    cr_assert(is_right, "%d ranks, %zu elements", ranks, count);
}

Test(swing, all_ranks_get_the_same_exact_sum)
{
    for (int ranks = 2; ranks <= 130; ranks += 2) {
        expect_the_sum(ranks, (size_t)ranks / 2);
        expect_the_sum(ranks, 2 * (size_t)ranks - 1);
    }
    expect_the_sum(1000, 1333);
    expect_the_sum(1022, 1023);
    expect_the_sum(1536, 1537);
}

Test(swing, a_rank_sends_as_much_as_in_the_ring)
{
    static const int large[] = {1000, 1536, 100000, 1048574, 2147483646};

    for (int i = 0; i < 70; i++) {
        const int ranks = i < 65 ? 2 * i + 2 : large[i - 65];
        for (int64_t rank = 0; rank < ranks; rank += 1 + ranks / 200 * 2) {
            struct pcoll_schedule *schedule = create((int)rank, ranks, 3 * (size_t)ranks);
            size_t sent = 0;
            for (int step = 0; step < schedule->steps_n; step++)
                sent += pcoll_schedule_step(schedule, step).send_n;
            if (sent != 6 * (size_t)(ranks - 1) || schedule->steps_n != 2 * steps_of(ranks))
                cr_assert_fail("rank %d of %d", (int)rank, ranks);
            pcoll_schedule_destroy(schedule);
        }
    }
}

/* Each block is marked with the last step whose partner leads to its owner. */
static void mark(int rank, int from_step, int ranks, int first_step, int *marks)
{
    marks[rank] = first_step;
    for (int step = from_step; step < steps_of(ranks); step++)
        mark(partner_of(rank, step, ranks), step + 1, ranks, first_step, marks);
}

Test(swing, a_block_that_two_steps_could_carry_goes_in_the_later_one)
{
    for (int ranks = 2; ranks <= 130; ranks += 2) {
        struct pcoll_schedule *schedule = create(0, ranks, (size_t)ranks);
        size_t blocks[STEPS_MAX] = {};
        int marks[130];
        for (int step = 0; step < steps_of(ranks); step++)
            mark(partner_of(0, step, ranks), step + 1, ranks, step, marks);
        for (int owner = 1; owner < ranks; owner++)
            blocks[marks[owner]]++;
        for (int step = 0; step < steps_of(ranks); step++)
            cr_assert_eq(pcoll_schedule_step(schedule, step).send_n, blocks[step], "%d", ranks);
        pcoll_schedule_destroy(schedule);
    }
}
