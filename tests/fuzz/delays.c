// Fuzzes the reader of PCOLL_DELAYS. A table has a cause or a valid time in every cell, and a
// process that keeps one rank agrees with one that keeps all.
//
// Seeds: tests/fuzz/delays-seeds
#include <string.h>

#include "sim/bindings/mpi/delays/table.h"
#include "tests/fuzz/fuzz.h"

static void read_bytes(const uint8_t *data, size_t size, struct pcoll_table *table)
{
    FILE *in = fmemopen((void *)data, size, "r");

    if (!in)
        abort();
    pcoll_table_read(in, table);
    fclose(in);
    if (!table->seconds != (table->fault != PCOLL_TABLE_GOOD) || !table->seconds == !*table->cause)
        abort();
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const uint64_t ranks = 1 + size % 3, rank = size / 3 % ranks;
    struct pcoll_table all = {.ranks = ranks, .kept_n = ranks};
    struct pcoll_table one = {.ranks = ranks, .first_kept = rank, .kept_n = 1};

    read_bytes(data, size, &all);
    read_bytes(data, size, &one);
    if (all.digest != one.digest || strcmp(all.cause, one.cause) != 0)
        abort();
    for (uint64_t step = 0; all.seconds && one.seconds && step <= all.steps; step++) {
        const double seconds = pcoll_table_seconds(&one, rank, step);
        if (!(seconds >= 0 && seconds <= 1e9) || seconds != pcoll_table_seconds(&all, rank, step))
            abort();
    }
    free(all.seconds);
    free(one.seconds);
    return 0;
}
