/*
 * The readers of osu_allreduce and of the Intel MPI Benchmarks. Their titles and headers differ,
 * but their rows are alike: a size, followed by numbers.
 */
#ifndef PCS_PLATFORMS_BENCHMARK_MPI_TOOLS_H
#define PCS_PLATFORMS_BENCHMARK_MPI_TOOLS_H

#include "platforms/benchmark/line.h"
#include "platforms/benchmark/tables.h"

/** What a line means for a table of these tools. */
struct pcs_mpi_header {
    const char *tool;         /**< NULL if the line is not a header of allreduce times */
    int prefix_words;         /**< that stand before the header */
    int time_column, columns; /**< The size is column 0. */
    int defects_column;       /**< or 0 */
    enum pcs_benchmark_type type;
    bool is_on_gpus, has_idle_ranks;
};

/** Zero-initialised, the reader waits for a header. */
struct pcs_mpi_reader {
    bool is_in_other_test; /**< the last title named another benchmark */
    int processes;         /**< that the last title stated, or 0 */
    bool is_on_gpus;       /**< according to OSU's last title */
    bool has_idle_ranks;   /**< according to IMB's last title */
    enum pcs_benchmark_type osu_type, imb_type;

    int table;                    /**< the number of tables when its own began; 0 outside a table */
    struct pcs_mpi_header header; /**< of that table */
    double last_bytes;
};

/** Follow the titles of one tool. @return the header that the line is, if any */
struct pcs_mpi_header pcs_osu_read_heading(struct pcs_mpi_reader *r,
                                           const struct pcs_benchmark_line *line);
struct pcs_mpi_header pcs_imb_read_heading(struct pcs_mpi_reader *r,
                                           const struct pcs_benchmark_line *line);

/** @param name  of an MPI datatype, which a full stop may follow */
enum pcs_benchmark_type pcs_mpi_read_type(const char *name);

void pcs_mpi_begin_table(struct pcs_mpi_reader *r, struct pcs_mpi_header header,
                         struct pcs_benchmark_tables *t);

/** Read a line if it is a row of the reader's table, and that table is still the latest.
 *  @return 0, or -1 with the error of @p t */
int pcs_mpi_read_row(struct pcs_mpi_reader *r, const struct pcs_benchmark_line *line,
                     struct pcs_benchmark_tables *t);

#endif
