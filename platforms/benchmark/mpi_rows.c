/*
 * The rows of osu_allreduce and of the Intel MPI Benchmarks. A row has as many words of prefix as
 * its header had.
 */
#include <math.h>

#include "platforms/benchmark/mpi_tools.h"

int pcs_mpi_begin_table(struct pcs_mpi_reader *r, struct pcs_mpi_header header,
                        struct pcs_benchmark_tables *t)
{
    if (pcs_benchmark_begin_table(t, header.tool) < 0)
        return -1;
    pcs_benchmark_last_table(t)->job.ranks = r->processes;
    r->table = t->tables_n;
    r->header = header;
    r->last_bytes = 0;
    return 0;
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
                                 pcs_benchmark_number(line, first + r->header.time_column));
}
