/*
 * Reads a table of the form rank,step,seconds. It accepts only this form, because libpcoll cannot
 * depend on the importer, which converts the others.
 */
#ifndef PCOLL_DELAYS_TABLE_H
#define PCOLL_DELAYS_TABLE_H

#include <stdint.h>
#include <stdio.h>

#define PCOLL_TABLE_ROWS_MAX (UINT64_C(1) << 26)

/** Why a table was refused, which decides the advice. */
enum pcoll_table_fault {
    PCOLL_TABLE_GOOD,
    PCOLL_TABLE_OTHER_FORM,  /**< The importer may be able to convert it. */
    PCOLL_TABLE_OTHER_RANKS, /**< It must be drawn again for this job. */
    PCOLL_TABLE_BAD,         /**< There is no advice besides the cause. */
};

struct pcoll_table {
    /* The caller sets these, and zeroes the rest. All rows are checked, but only some are kept. */
    uint64_t ranks, first_kept, kept_n;

    uint64_t steps;
    double *seconds; /**< of the kept ranks, step after step; to free() */
    uint64_t digest; /**< of all rows, whatever their order and spelling */
    enum pcoll_table_fault fault;
    char cause[160];
};

/** Fill @p table, or set its fault and leave it without times. Blocks. */
void pcoll_table_read(FILE *in, struct pcoll_table *table);

/** @return the time of a kept rank; the table repeats after its last step */
static inline double pcoll_table_seconds(const struct pcoll_table *table, uint64_t rank,
                                         uint64_t step)
{
    return table->seconds[step % table->steps * table->kept_n + rank - table->first_kept];
}

#endif
