/*
 * The allreduce tables of a file, in one form for all tools. The reader of each tool adds to them,
 * and pcs_benchmark_combine() turns them into one table of sizes and times.
 */
#ifndef PCS_PLATFORMS_BENCHMARK_TABLES_H
#define PCS_PLATFORMS_BENCHMARK_TABLES_H

#include "platforms/benchmark/benchmark.h"

/** More ranks than any benchmark has; it keeps numbers from a file within an int. */
#define PCS_BENCHMARK_RANKS_MAX 100000000

enum pcs_benchmark_type {
    PCS_BENCHMARK_TYPE_UNSTATED,
    PCS_BENCHMARK_TYPE_FLOAT,
    PCS_BENCHMARK_TYPE_CHARACTER, /**< any of MPI's types of one byte */
    PCS_BENCHMARK_TYPE_OTHER,
};

/** What the output says about the sum that a row has timed. */
struct pcs_benchmark_sum {
    enum pcs_benchmark_type type;
    bool has_failed;
};

struct pcs_benchmark_table {
    const char *tool;
    int line;                        /**< of the header */
    struct pcs_benchmark_job job;    /**< as far as the file states it; otherwise 0 */
    int missing_rank;                /**< the first one that a list of devices lacks, or -1 */
    bool is_rejected;                /**< its numbers show that it is not of an allreduce */
    bool is_on_gpus, has_idle_ranks; /**< according to a title of OSU or IMB */
    int rows_n, incomplete_rows;
};

struct pcs_benchmark_row {
    uint64_t bytes;
    double seconds;
    int table, line;
    struct pcs_benchmark_sum sum;
};

struct pcs_benchmark_tables {
    struct pcs_benchmark_job given; /**< by the options */
    struct pcs_place place;         /**< of the line that is being read */
    struct pcs_error *error;
    struct pcs_error rejection; /**< why the first rejected table was rejected, or "" */

    struct pcs_benchmark_table *tables;
    struct pcs_benchmark_row *rows;
    int tables_n, rows_n;
};

/** Begin a table at the current line. */
void pcs_benchmark_begin_table(struct pcs_benchmark_tables *t, const char *tool);

/** @return the latest table, which must exist */
static inline struct pcs_benchmark_table *pcs_benchmark_last_table(struct pcs_benchmark_tables *t)
{
    return &t->tables[t->tables_n - 1];
}

/** Add a row to the latest table. A row of 0 bytes is ignored. @return 0, or -1 with the error */
int pcs_benchmark_add_row(struct pcs_benchmark_tables *t, double bytes, double microseconds,
                          struct pcs_benchmark_sum sum);

/** Exclude the latest table. The reason is reported only if no other table remains. */
void pcs_benchmark_reject_table(struct pcs_benchmark_tables *t, const struct pcs_error *reason);

/** Choose one job and average its repeated runs. This reorders and removes rows.
 *  @return 0, or -1 with the error */
int pcs_benchmark_combine(struct pcs_benchmark_tables *t, struct pcs_benchmark *benchmark);

/** Give each size one time, from rows that are all of one job. This sorts the rows by size, and may
 *  remove some. @return 0, or -1 with the error */
int pcs_benchmark_merge_runs(struct pcs_benchmark_tables *t, struct pcs_benchmark *benchmark);

/** @return the number of sorted rows, from row @p first on, that have its size */
int pcs_benchmark_count_size(const struct pcs_benchmark_tables *t, int first);

void pcs_benchmark_tables_fini(struct pcs_benchmark_tables *t);

#endif
