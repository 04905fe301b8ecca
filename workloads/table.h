/*
 * What a data file of a delay model holds: a histogram, a column of values, or a trace.
 *
 * Made once, then only read: one table serves all ranks of a process.
 */
#ifndef PCS_WORKLOADS_TABLE_H
#define PCS_WORKLOADS_TABLE_H

#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "sim/base/text/error.h"

/** A bin of a histogram; values in it are equally likely. */
struct pcs_bin {
    double lo, hi;
    double below; /**< probability of less than lo */
    double share; /**< probability of the bin */
};

/** Values are in the unit of the file; of a trace, seconds. */
struct pcs_delay_table {
    struct pcs_bin *bins; /**< histogram: ascending, apart from each other; otherwise NULL */
    double *values;       /**< column: in the order of the file; trace: rank after rank */
    size_t n;             /**< bins, or values of the column */
    int ranks;            /**< trace: 0 .. ranks - 1, each of which has all steps */
    uint32_t steps;
    double max;
    char *warnings; /**< about the file, one per line; or NULL */
};

/**
 * Read a histogram (bin_lo,bin_hi,count) or a column of values; the header may be missing. Blocks.
 *
 * @param name   of the file, for messages
 * @param table  set on success; release it with pcs_delay_table_destroy()
 * @return 0, or -1 with @p error
 */
int pcs_delay_table_read(FILE *in, const char *name, struct pcs_delay_table **table,
                         struct pcs_error *error);

/** @return a trace of zeros */
struct pcs_delay_table *pcs_delay_table_create_trace(int ranks, uint32_t steps);

/** Release a table; NULL is allowed. */
void pcs_delay_table_destroy(struct pcs_delay_table *table);

/** Histogram: the value below which a part @p p of the values lies, 0 <= p <= 1. */
double pcs_histogram_quantile(const struct pcs_delay_table *table, double p);

/** Trace: what @p rank takes in @p step. */
static inline double pcs_trace_at(const struct pcs_delay_table *table, int rank, uint32_t step)
{
    return table->values[(size_t)rank * table->steps + step];
}

/** Turn times by rank into times by step, or the reverse.
 *  @return the times indexed [column * rows + row], to free(); NULL when there is no memory */
double *pcs_times_transpose(const double *times_s, size_t rows, size_t columns);

#endif
