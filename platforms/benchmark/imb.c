/*
 * The titles and headers of the Intel MPI Benchmarks, which print a table for each benchmark and
 * each number of processes:
 *
 *     # MPI_Datatype for reductions    :   MPI_FLOAT
 *     # Benchmarking Allreduce
 *     # #processes = 8
 *     # ( 8 additional processes waiting in MPI_Barrier)
 *            #bytes #repetitions  t_min[usec]  t_max[usec]  t_avg[usec]
 */
#include "platforms/benchmark/mpi_tools.h"

/** @return the number of columns from position @p first up to position @p end */
static int count_columns(const struct pcs_benchmark_line *line, int first, int end)
{
    int columns = 0;

    for (int i = first; i < end; i++)
        columns += !pcs_benchmark_word_is(line, i, "usec");
    return columns;
}

struct pcs_mpi_header pcs_imb_read_heading(struct pcs_mpi_reader *r,
                                           const struct pcs_benchmark_line *line)
{
    const int title = pcs_benchmark_find(line, 0, "Benchmarking");
    const int processes = pcs_benchmark_find_pair(line, "processes", "=");
    const int size = pcs_benchmark_find_pair(line, "bytes", "repetitions");
    const int time = pcs_benchmark_find(line, 0, "t_avg");
    const int defects = pcs_benchmark_find(line, 0, "defects");
    const int type = pcs_benchmark_find_pair(line, "MPI_Datatype", "for");

    if (title >= 0 && line->marks[title] == '#') {
        r->is_in_other_test = !pcs_benchmark_word_is(line, title + 1, "Allreduce");
        r->table = r->processes = 0;
        r->has_idle_ranks = false;
    }
    if (type >= 0 && pcs_benchmark_word_is(line, type + 2, "reductions"))
        r->imb_type = pcs_mpi_read_type(pcs_benchmark_word(line, type + 3));
    r->has_idle_ranks |= pcs_benchmark_find(line, 0, "additional") >= 0 &&
                         pcs_benchmark_find_pair(line, "in", "MPI_Barrier") >= 0;
    if (processes >= 0 && line->marks[processes] == '#' &&
        pcs_benchmark_integer(line, processes + 2) < PCS_BENCHMARK_RANKS_MAX)
        r->processes = (int)pcs_benchmark_integer(line, processes + 2);
    if (size >= 0 || pcs_benchmark_find(line, 0, "MPI_Finalize") >= 0)
        r->table = 0;
    if (size < 0 || time < size || r->is_in_other_test ||
        pcs_benchmark_find(line, size, "Mbytes/sec") >= 0)
        return (struct pcs_mpi_header){.tool = NULL};
    return (struct pcs_mpi_header){.tool = "IMB-MPI1 Allreduce",
                                   .prefix_words = size,
                                   .time_column = count_columns(line, size, time),
                                   .columns = count_columns(line, size, line->words_n),
                                   .defects_column = count_columns(line, size, defects),
                                   .type = r->imb_type,
                                   .has_idle_ranks = r->has_idle_ranks};
}
