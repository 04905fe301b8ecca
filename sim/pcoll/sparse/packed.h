/*
 * A partly filled vector as a bit for each element, and the values of the present ones in order.
 * That is smaller than a list of entries once one element in 20 is present, and the values can be
 * scanned like a dense vector. A value that becomes zero stays present.
 */
#ifndef PCOLL_SPARSE_PACKED_H
#define PCOLL_SPARSE_PACKED_H

#include "sim/pcoll/sparse/entries.h"

struct pcoll_packed {
    float *values; /**< NULL after pcoll_packed_fini() */
    size_t stored;
    uint64_t *present;
    uint32_t *before; /**< for each word of `present` the values of earlier ones; then UINT32_MAX */
    uint32_t n;
};

/** Start with @p n zeros. Like pcoll_packed_add(), it aborts the host without memory. */
void pcoll_packed_init(struct pcoll_packed *packed, struct pcoll_host *host, uint32_t n);
/** One that is all zero is allowed. */
void pcoll_packed_fini(struct pcoll_packed *packed);

/** Add @p factor times @p n sorted entries. @return whether all the sums are finite */
bool pcoll_packed_add(struct pcoll_packed *packed, struct pcoll_host *host, float factor,
                      const struct pcoll_entry *entries, size_t n);

/** Turn the sorted places among the values, which @p entries have as indices, into indices.
 *  @param packed  NULL: they are the same */
void pcoll_packed_locate(const struct pcoll_packed *packed, struct pcoll_entry *entries, size_t n);

/** Write all elements to @p values. */
void pcoll_packed_spread(const struct pcoll_packed *packed, float *values);

#endif
