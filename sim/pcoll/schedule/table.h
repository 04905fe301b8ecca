/*
 * A schedule that is given as data: the legs of every rank, for one number of ranks.
 *
 * A table is not changed once it is complete. The schedules of all ranks and buckets borrow its
 * legs, so they need little memory of their own. Nothing here checks that the legs compute a sum;
 * sim/scenario/schedule_file does that.
 */
#ifndef PCOLL_SCHEDULE_TABLE_H
#define PCOLL_SCHEDULE_TABLE_H

#include <stdint.h>

#include "sim/pcoll/schedule/schedule.h"

/** What one rank does in a round, or the sum of that over several ranks. */
struct pcoll_schedule_load {
    int64_t steps, senders, blocks_sent, blocks_received;
};

struct pcoll_schedule_table {
    int ranks, blocks;
    struct pcoll_schedule_load load;  /**< of all ranks together */
    int busiest_rank;                 /**< the first one that sends and receives the most */
    struct pcoll_schedule *of_rank[]; /**< for a vector without elements */
};

/** @return a table whose ranks have no schedules yet; NULL when there is no memory */
struct pcoll_schedule_table *pcoll_schedule_table_create(int ranks, int blocks);

/** Give @p rank a copy of @p legs, of one step each. Call it once for each rank, from rank 0 on. */
enum pcoll_status pcoll_schedule_table_set(struct pcoll_schedule_table *table, int rank,
                                           const struct pcoll_leg *legs,
                                           int legs_n) PCOLL_MUST_CHECK;

/** NULL is allowed. */
void pcoll_schedule_table_destroy(struct pcoll_schedule_table *table);

/**
 * Like pcoll_schedule_create(). The schedule borrows from @p table, which must outlive it.
 *
 * @return PCOLL_EARGUMENT if the table is for another number of ranks
 */
enum pcoll_status pcoll_schedule_from_table(const struct pcoll_schedule_table *table,
                                            const struct pcoll_schedule_of *of,
                                            struct pcoll_schedule **schedule) PCOLL_MUST_CHECK;

/** @return the load of one rank */
struct pcoll_schedule_load pcoll_schedule_table_load(const struct pcoll_schedule_table *table,
                                                     int rank);

#endif
