/*
 * Schedules as CSV tables: reading one, proving that it is an allreduce, and printing a built-in
 * one. The format is described in docs/guides/own-schedule.md. All functions block.
 */
#ifndef PCS_SCHEDULE_FILE_SCHEDULE_FILE_H
#define PCS_SCHEDULE_FILE_SCHEDULE_FILE_H

#include <stdio.h>

#include "sim/base/system/path.h"
#include "sim/pcoll/schedule/table.h"

#define PCS_SCHEDULE_HEADER                                                                        \
    "rank,send_to,send_first,send_end,receive_from,receive_first,receive_end,op"

/** Stands for the number of ranks in the name of a file. */
#define PCS_SCHEDULE_RANKS_MARK "{ranks}"

/* These limits bound the time and memory of the proof. They admit the ring on 1,024 ranks and
   Rabenseifner's algorithm on 4,096. */
#define PCS_SCHEDULE_RANKS_MAX 4096
#define PCS_SCHEDULE_ROWS_MAX (1 << 21)
#define PCS_SCHEDULE_CELLS_MAX (1 << 24)    /**< ranks times blocks */
#define PCS_SCHEDULE_RECEIVED_MAX (1 << 26) /**< blocks that all rows together receive */

/** @return @p name with @p ranks in place of each PCS_SCHEDULE_RANKS_MARK */
struct pcs_file_path pcs_schedule_file_name(const char *name, int ranks);

/**
 * Read a table and check it: every message has a sender and a receiver, no rank waits for ever, and
 * every rank ends with each contribution to each block exactly once.
 *
 * @param ranks  that the table must be for; 0 takes the number from the table
 * @return the table, for pcoll_schedule_table_destroy(); or NULL with @p error
 */
struct pcoll_schedule_table *pcs_schedule_file_read(const char *path, int ranks,
                                                    struct pcs_error *error);

/** Print a built-in schedule for all ranks; `of->rank` is ignored. @return 0, or -1 with errno */
int pcs_schedule_file_print(enum pcoll_schedule_kind kind, const struct pcoll_schedule_of *of,
                            FILE *out);

#endif
