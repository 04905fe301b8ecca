/*
 * The titles and headers of the OSU Micro-Benchmarks:
 *
 *     # OSU MPI Allreduce Latency Test v7.1
 *     # Size       Avg Latency(us)   Min Latency(us)   Max Latency(us)  Iterations
 */
#include "platforms/benchmark/mpi_tools.h"

static int count_columns(const struct pcs_benchmark_line *line, int first)
{
    int columns = 1;

    for (int i = first; i < line->words_n; i++)
        columns += pcs_benchmark_word_is(line, i, "us") ||
                   pcs_benchmark_word_is(line, i, "Iterations") ||
                   pcs_benchmark_word_is(line, i, "Validation");
    return columns < 2 ? 2 : columns;
}

struct pcs_mpi_header pcs_osu_read_heading(struct pcs_mpi_reader *r,
                                           const struct pcs_benchmark_line *line)
{
    const int title = pcs_benchmark_find(line, 0, "OSU");
    const int size = pcs_benchmark_find(line, 0, "Size");

    if (title >= 0 && pcs_benchmark_find(line, title, "Test") >= 0) {
        r->is_in_other_test = pcs_benchmark_find(line, title, "Allreduce") < 0 ||
                              pcs_benchmark_find(line, title, "Non-blocking") >= 0;
        r->table = r->processes = 0;
    }
    if (size >= 0 && line->marks[size] == '#')
        r->table = 0;
    if (size < 0 || !pcs_benchmark_word_is(line, size + 1, "Avg") || r->is_in_other_test)
        return (struct pcs_mpi_header){.tool = NULL};
    return (struct pcs_mpi_header){.tool = "osu_allreduce",
                                   .prefix_words = size,
                                   .time_column = 1,
                                   .columns = count_columns(line, size)};
}
