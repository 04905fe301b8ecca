/*
 * A gather leaves the same data on all ranks. Ranks that take turns on one thread may hold and
 * evaluate it once, and send messages that have only their sizes. Otherwise the time and the memory
 * of a simulation grow with the square of the ranks.
 */
#ifndef PCOLL_SPARSE_COMMONS_H
#define PCOLL_SPARSE_COMMONS_H

#include "sim/pcoll/sparse/entries.h"

/** The latest gather, of one rank or of all. All zero is an empty one. */
struct pcoll_gathered {
    struct pcoll_entries all, work;
    float *dense;                 /**< n elements, once they are needed */
    struct pcoll_sparse_view sum; /**< what the evaluation has made of these */
    float threshold;              /**< oktopk: the least magnitude in an exact selection */
    bool is_finite;               /**< of the sum */
    uint32_t calls;               /**< up to and including the one that was evaluated last */
};

/** A number of entries for each round. */
struct pcoll_round_entries {
    uint64_t *at;
    size_t capacity;
};

/** What all ranks of one collective share. All zero is an empty one. */
struct pcoll_sparse_commons {
    struct pcoll_gathered gathered;   /**< of a blocking collective */
    struct pcoll_round_entries taken; /**< of a partial one, from all ranks */
};

void pcoll_gathered_fini(struct pcoll_gathered *gathered);
void pcoll_sparse_commons_fini(struct pcoll_sparse_commons *commons);

#endif
