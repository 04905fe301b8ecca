/*
 * The rows of osu_allreduce and of the Intel MPI Benchmarks. A row has as many words of prefix as
 * its header had.
 */
#include <math.h>
#include <string.h>

#include "platforms/benchmark/mpi_tools.h"

enum pcs_benchmark_type pcs_mpi_read_type(const char *name)
{
    if (strcmp(name, "MPI_FLOAT") == 0 || strcmp(name, "MPI_FLOAT.") == 0)
        return PCS_BENCHMARK_TYPE_FLOAT;
    if (strstr(name, "_CHAR") || strstr(name, "_BYTE") || strstr(name, "INT8_T"))
        return PCS_BENCHMARK_TYPE_CHARACTER;
    return PCS_BENCHMARK_TYPE_OTHER;
}

void pcs_mpi_begin_table(struct pcs_mpi_reader *r, struct pcs_mpi_header header,
                         struct pcs_benchmark_tables *t)
{
    pcs_benchmark_begin_table(t, header.tool);
    struct pcs_benchmark_table *table = pcs_benchmark_last_table(t);
    table->job.ranks = r->processes;
    table->is_on_gpus = header.is_on_gpus;
    table->has_idle_ranks = header.has_idle_ranks;
    r->table = t->tables_n;
    r->header = header;
    r->last_bytes = 0;
}

/** A clock time or the label of a rank also begins with digits, but a colon follows them. */
static bool is_size(const struct pcs_benchmark_line *line, int i)
{
    return pcs_benchmark_integer(line, i) >= 0 && line->marks[i] != '#' &&
           (i + 1 == line->words_n || line->marks[i + 1] == ' ' || line->marks[i + 1] == '|');
}

static bool has_time(const struct pcs_mpi_reader *r, const struct pcs_benchmark_line *line,
                     int first)
{
    const int time = first + r->header.time_column;

    for (int i = first + 1; i <= time; i++)
        if (isnan(pcs_benchmark_number(line, i)))
            return false;
    return pcs_benchmark_has_decimals(line, time) ||
           (line->words_n - first <= r->header.columns && !pcs_benchmark_is_cut(line, time));
}

/** Some prefixes vary in their number of words. The next size then shows where the row begins. */
static int find_first_column(const struct pcs_mpi_reader *r, const struct pcs_benchmark_line *line)
{
    const int first = line->words_n - r->header.columns;
    const bool is_next_row =
        first > 0 && is_size(line, first) && has_time(r, line, first) &&
        pcs_benchmark_has_decimals(line, first + r->header.time_column) &&
        (r->last_bytes == 0 ? r->header.prefix_words > 0
                            : pcs_benchmark_integer(line, first) == 2 * r->last_bytes);

    return is_next_row ? first : r->header.prefix_words;
}

static struct pcs_benchmark_sum read_sum(const struct pcs_mpi_header *header,
                                         const struct pcs_benchmark_line *line, int first)
{
    const bool has_defects = header->defects_column > 0 &&
                             pcs_benchmark_number(line, first + header->defects_column) > 0;

    return (struct pcs_benchmark_sum){.type = header->type,
                                      .has_failed = has_defects ||
                                                    pcs_benchmark_find(line, first, "Fail") >= 0};
}

int pcs_mpi_read_row(struct pcs_mpi_reader *r, const struct pcs_benchmark_line *line,
                     struct pcs_benchmark_tables *t)
{
    if (r->table == 0 || r->table != t->tables_n)
        return 0;
    const int first = find_first_column(r, line);
    if (!is_size(line, first))
        return 0;
    if (!has_time(r, line, first)) {
        pcs_benchmark_last_table(t)->incomplete_rows +=
            pcs_benchmark_integer(line, first) > r->last_bytes;
        return 0;
    }
    r->last_bytes = pcs_benchmark_integer(line, first);
    return pcs_benchmark_add_row(t, r->last_bytes,
                                 pcs_benchmark_number(line, first + r->header.time_column),
                                 read_sum(&r->header, line, first));
}
