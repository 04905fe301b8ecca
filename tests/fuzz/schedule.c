// Fuzzes the reader and the checker of schedule tables. A refusal must name the file. An accepted
// table is executed with numbers, independently of the checker, and must compute the sum.
//
// Seeds: tests/fuzz/schedule-seeds
#include <string.h>

#include "sim/scenario/schedule_file/schedule_file.h"
#include "tests/fuzz/fuzz.h"

/* Larger tables are read and checked, but not executed. */
#define RANKS_MAX 8
#define BLOCKS_MAX 32

#define FILE_NAME "table.csv"

struct rank {
    int leg;
    bool has_sent;
    uint64_t vector[BLOCKS_MAX];
    struct inbox {
        bool is_full;
        uint64_t vector[BLOCKS_MAX];
    } from[RANKS_MAX];
};

static uint64_t contribution(int rank, int block)
{
    return (uint64_t)(block + 1) << (7 * rank);
}

static bool try_send(struct rank *ranks, int rank, const struct pcoll_leg *leg)
{
    struct inbox *inbox = &ranks[leg->send_to].from[rank];

    if (inbox->is_full)
        return false;
    memcpy(inbox->vector, ranks[rank].vector, sizeof inbox->vector);
    inbox->is_full = true;
    return true;
}

static bool try_receive(struct rank *own, const struct pcoll_leg *leg)
{
    struct inbox *inbox = &own->from[leg->receive_from];

    if (!inbox->is_full)
        return false;
    for (int block = leg->receive.first; block < leg->receive.end; block++)
        own->vector[block] =
            inbox->vector[block] + (leg->op == PCOLL_COPY ? 0 : own->vector[block]);
    inbox->is_full = false;
    return true;
}

/* @return whether the rank made progress */
static bool advance(struct rank *ranks, int rank, const struct pcoll_schedule *schedule)
{
    struct rank *own = &ranks[rank];

    if (own->leg == schedule->legs_n)
        return false;
    const struct pcoll_leg *leg = &schedule->legs[own->leg];
    if (!own->has_sent) {
        own->has_sent = leg->send_to == PCOLL_NOBODY || try_send(ranks, rank, leg);
        return own->has_sent;
    }
    if (leg->receive_from != PCOLL_NOBODY && !try_receive(own, leg))
        return false;
    own->has_sent = false;
    own->leg++;
    return true;
}

static void execute(const struct pcoll_schedule_table *table)
{
    struct rank ranks[RANKS_MAX] = {};
    uint64_t sums[BLOCKS_MAX] = {};

    for (int rank = 0; rank < table->ranks; rank++) {
        for (int block = 0; block < table->blocks; block++) {
            ranks[rank].vector[block] = contribution(rank, block);
            sums[block] += contribution(rank, block);
        }
    }
    for (bool has_moved = true; has_moved;) {
        has_moved = false;
        for (int rank = 0; rank < table->ranks; rank++)
            has_moved |= advance(ranks, rank, table->of_rank[rank]);
    }
    for (int rank = 0; rank < table->ranks; rank++) {
        if (ranks[rank].leg < table->of_rank[rank]->legs_n ||
            memcmp(ranks[rank].vector, sums, sizeof sums) != 0)
            abort();
    }
}

/* The size chooses whether the job states its number of ranks. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct pcs_error error = {};
    struct pcoll_schedule_table *table = pcs_schedule_file_read(
        fuzz_file(FILE_NAME, data, size), size % 4 == 0 ? (int)(size / 4 % 5) : 0, &error);

    if (!table && !strstr(error.text, FILE_NAME))
        abort();
    if (table && table->ranks <= RANKS_MAX && table->blocks <= BLOCKS_MAX)
        execute(table);
    pcoll_schedule_table_destroy(table);
    return 0;
}
