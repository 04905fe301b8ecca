#include "platforms/benchmark/tables.h"

#include <stdlib.h>

#include "sim/base/text/allocate.h"

void pcs_benchmark_begin_table(struct pcs_benchmark_tables *t, const char *tool)
{
    *PCS_PUSH(t->tables, t->tables_n) =
        (struct pcs_benchmark_table){.tool = tool, .line = t->place.line, .missing_rank = -1};
}

int pcs_benchmark_add_row(struct pcs_benchmark_tables *t, double bytes, double microseconds,
                          struct pcs_benchmark_sum sum)
{
    if (bytes == 0)
        return 0;
    if (!(bytes <= 0x1p40) || microseconds < 1e-3 || microseconds > 1e12)
        return pcs_error_at(t->error, t->place,
                            "%g bytes in %g us; expected at most 1 TiB and a positive time", bytes,
                            microseconds);
    *PCS_PUSH(t->rows, t->rows_n) = (struct pcs_benchmark_row){.bytes = (uint64_t)bytes,
                                                               .seconds = 1e-6 * microseconds,
                                                               .table = t->tables_n - 1,
                                                               .line = t->place.line,
                                                               .sum = sum};
    pcs_benchmark_last_table(t)->rows_n++;
    return 0;
}

void pcs_benchmark_reject_table(struct pcs_benchmark_tables *t, const struct pcs_error *reason)
{
    pcs_benchmark_last_table(t)->is_rejected = true;
    if (!t->rejection.text[0])
        t->rejection = *reason;
}

int pcs_benchmark_count_size(const struct pcs_benchmark_tables *t, int first)
{
    int end = first + 1;

    while (end < t->rows_n && t->rows[end].bytes == t->rows[first].bytes)
        end++;
    return end - first;
}

void pcs_benchmark_tables_fini(struct pcs_benchmark_tables *t)
{
    free(t->tables);
    free(t->rows);
}
