/*
 * The titles and headers of the OSU Micro-Benchmarks:
 *
 *     # OSU MPI Allreduce Latency Test v7.1
 *     # Datatype: MPI_CHAR.
 *     # Size       Avg Latency(us)   Min Latency(us)   Max Latency(us)  Iterations
 */
#include <stdcountof.h>
#include <string.h>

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

/** @param library  the word after "OSU", such as MPI, MPI-ROCM or NCCL-CUDA */
static bool is_for_gpus(const char *library)
{
    static const char *const marks[] = {"CUDA", "ROCM", "OPENACC", "SYCL", "MANAGED", "CCL"};

    for (size_t i = 0; i < countof(marks); i++)
        if (strstr(library, marks[i]))
            return true;
    return false;
}

struct pcs_mpi_header pcs_osu_read_heading(struct pcs_mpi_reader *r,
                                           const struct pcs_benchmark_line *line)
{
    const int title = pcs_benchmark_find(line, 0, "OSU");
    const int size = pcs_benchmark_find(line, 0, "Size");
    const int type = pcs_benchmark_find(line, 0, "Datatype");

    if (title >= 0 && pcs_benchmark_find(line, title, "Test") >= 0) {
        r->is_in_other_test = pcs_benchmark_find(line, title, "Allreduce") < 0 ||
                              pcs_benchmark_find(line, title, "Non-blocking") >= 0;
        r->table = r->processes = 0;
        r->is_on_gpus = is_for_gpus(pcs_benchmark_word(line, title + 1));
        r->osu_type = PCS_BENCHMARK_TYPE_UNSTATED;
    }
    /* Some programs print their first header before its datatype. */
    if (type >= 0 && strstr(pcs_benchmark_word(line, type + 1), "MPI_"))
        r->header.type = r->osu_type = pcs_mpi_read_type(pcs_benchmark_word(line, type + 1));
    if (size >= 0 && line->marks[size] == '#')
        r->table = 0;
    if (size < 0 || !pcs_benchmark_word_is(line, size + 1, "Avg") || r->is_in_other_test)
        return (struct pcs_mpi_header){.tool = NULL};
    return (struct pcs_mpi_header){.tool = "osu_allreduce",
                                   .prefix_words = size,
                                   .time_column = 1,
                                   .columns = count_columns(line, size),
                                   .type = r->osu_type,
                                   .is_on_gpus = r->is_on_gpus};
}
