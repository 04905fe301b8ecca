#include "sim/pcoll/schedule/table.h"

#include <stdlib.h>

#include "sim/pcoll/schedule/algorithms.h"

struct pcoll_schedule_table *pcoll_schedule_table_create(int ranks, int blocks)
{
    struct pcoll_schedule_table *table =
        calloc(1, sizeof *table + (size_t)ranks * sizeof(struct pcoll_schedule *));
    if (table) {
        table->ranks = ranks;
        table->blocks = blocks;
    }
    return table;
}

struct pcoll_schedule_load pcoll_schedule_table_load(const struct pcoll_schedule_table *table,
                                                     int rank)
{
    const struct pcoll_schedule *s = table->of_rank[rank];
    struct pcoll_schedule_load load = {.steps = s->steps_n, .senders = s->channels_n};
    for (const struct pcoll_leg *leg = s->legs; leg < s->legs + s->legs_n; leg++) {
        load.blocks_sent += leg->send.end - leg->send.first;
        load.blocks_received += leg->receive.end - leg->receive.first;
    }
    return load;
}

static void add_load(struct pcoll_schedule_table *table, int rank)
{
    const struct pcoll_schedule_load own = pcoll_schedule_table_load(table, rank);
    const struct pcoll_schedule_load most = pcoll_schedule_table_load(table, table->busiest_rank);
    if (own.blocks_sent + own.blocks_received > most.blocks_sent + most.blocks_received)
        table->busiest_rank = rank;
    table->load.steps += own.steps;
    table->load.senders += own.senders;
    table->load.blocks_sent += own.blocks_sent;
    table->load.blocks_received += own.blocks_received;
}

enum pcoll_status pcoll_schedule_table_set(struct pcoll_schedule_table *table, int rank,
                                           const struct pcoll_leg *legs, int legs_n)
{
    const struct pcoll_schedule_of of = {.rank = rank, .ranks = table->ranks};
    const enum pcoll_status status =
        pcoll_schedule_of_legs(&of, legs, legs_n, table->blocks, &table->of_rank[rank]);
    if (status == PCOLL_OK)
        add_load(table, rank);
    return status;
}

void pcoll_schedule_table_destroy(struct pcoll_schedule_table *table)
{
    for (int rank = 0; table && rank < table->ranks; rank++)
        pcoll_schedule_destroy(table->of_rank[rank]);
    free(table);
}

enum pcoll_status pcoll_schedule_from_table(const struct pcoll_schedule_table *table,
                                            const struct pcoll_schedule_of *of,
                                            struct pcoll_schedule **schedule)
{
    if (of->ranks != table->ranks || of->rank < 0 || of->rank >= of->ranks)
        return PCOLL_EARGUMENT;
    struct pcoll_schedule *s = malloc(sizeof *s);
    if (!s)
        return PCOLL_EMEMORY;
    *s = *table->of_rank[of->rank];
    s->is_of_table = true;
    pcoll_schedule_set_count(s, of->count);
    *schedule = s;
    return PCOLL_OK;
}
