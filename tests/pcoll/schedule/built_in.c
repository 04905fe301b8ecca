/*
 * Every built-in schedule passes the checker, and has the same steps after it was read back.
 */
#include <criterion/criterion.h>

#include "tests/pcoll/schedule/scratch.h"

/* The table @p b has one step for each piece of a step of @p a. */
static void expect_same_steps(const struct pcoll_schedule *a, const struct pcoll_schedule *b)
{
    bool is_same = a->channels_n == b->channels_n;
    int row = 0;

    for (int i = 0; is_same && i < a->steps_n; i++) {
        const struct pcoll_step x = pcoll_schedule_step(a, i);
        bool receives_first_block = false;
        is_same = row + x.pieces_n <= b->steps_n;
        for (int piece = 0; is_same && piece < x.pieces_n; piece++) {
            const struct pcoll_step y = pcoll_schedule_step(b, row++);
            const struct pcoll_range sent = pcoll_sent_piece(a, &x, piece),
                                     received = pcoll_received_piece(a, &x, piece);
            is_same = x.send_to == y.send_to && x.receive_from == y.receive_from && x.op == y.op &&
                      sent.first == y.send_first && sent.n == y.send_n &&
                      received.first == y.receive_first && received.n == y.receive_n &&
                      x.channel == y.channel;
            receives_first_block |= y.receives_first_block;
        }
        is_same = is_same && x.receives_first_block == receives_first_block;
    }
    cr_assert(is_same && row == b->steps_n, "rank %d of %d", a->rank, a->ranks);
}

static void read_back(enum pcoll_schedule_kind kind, struct pcoll_schedule_of of)
{
    struct pcoll_schedule_table *table = scratch_built_in(kind, &of);

    for (of.rank = 0; of.rank < of.ranks; of.rank++) {
        struct pcoll_schedule *built = NULL, *read = NULL;
        cr_assert_eq(pcoll_schedule_create(kind, &of, &built), PCOLL_OK);
        cr_assert_eq(pcoll_schedule_from_table(table, &of, &read), PCOLL_OK);
        expect_same_steps(built, read);
        pcoll_schedule_destroy(built);
        pcoll_schedule_destroy(read);
    }
    pcoll_schedule_table_destroy(table);
}

Test(built_in, every_schedule_on_every_number_of_ranks)
{
    for (int kind = 0; kind < PCOLL_SCHEDULE_LAST; kind++) {
        for (int ranks = 1; ranks <= 70; ranks++)
            read_back(kind, (struct pcoll_schedule_of){.ranks = ranks, .count = 1001});
    }
    read_back(PCOLL_SWING, (struct pcoll_schedule_of){.ranks = 1024, .count = 1001});
}

/* Long vectors take rings between the nodes, where short ones fold. */
Test(built_in, schedules_for_nodes_of_several_ranks)
{
    for (int node_ranks = 2; node_ranks <= 8; node_ranks++) {
        for (int nodes = 1; nodes <= 10; nodes++) {
            for (size_t count = 1001; count < 1 << 30; count <<= 20) {
                const struct pcoll_schedule_of of = {
                    .ranks = nodes * node_ranks, .node_ranks = node_ranks, .count = count};
                read_back(PCOLL_TWO_LEVEL, of);
                read_back(PCOLL_MIXED_RADIX, of);
            }
        }
    }
}
