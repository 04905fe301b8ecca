/*
 * Sparse vectors in coordinate form (COO): entries sorted by index, no index twice.
 *
 * An entry is two words of four bytes on the wire, in memory order. Indices have 32 bits: vectors
 * of up to 2^32 - 1 elements. Only sums of indices (averaged boundaries) need more; they have 64.
 */
#ifndef PCOLL_SPARSE_ENTRIES_H
#define PCOLL_SPARSE_ENTRIES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct pcoll_entry {
    uint32_t index;
    float value;
};

#define PCOLL_ENTRY_WORDS 2
#define PCOLL_WORD_BYTES 4

/** An array that grows. All zero is an empty one. */
struct pcoll_entries {
    struct pcoll_entry *at;
    size_t n, capacity;
};

struct pcoll_host;
struct pcoll_packed;

/** @return entries->at, with room for @p n entries; what is there stays. Without memory the run
 *  ends: pcoll_host_abort() */
struct pcoll_entry *pcoll_room(struct pcoll_host *host, struct pcoll_entries *entries, size_t n);

/** @return @p value or zero, without a branch that would be unpredictable */
static inline float pcoll_value_if(bool condition, float value)
{
    union {
        float value;
        uint32_t bits;
    } result = {value};
    result.bits &= -(uint32_t)condition;
    return result.value;
}

/** A vector of n elements to read: dense, or the entries that are there, all others being zero. */
struct pcoll_sparse_view {
    const float *dense;                /**< the stored values; NULL: entries */
    const struct pcoll_packed *packed; /**< knows the indices of `dense`; NULL: it has all n */
    const struct pcoll_entry *entries;
    size_t stored; /**< how many values or entries are there */
    uint32_t n;
    bool is_known_finite; /**< Otherwise, only a scan can tell. */
};

static inline float pcoll_view_value(const struct pcoll_sparse_view *view, size_t i)
{
    return view->dense ? view->dense[i] : view->entries[i].value;
}

/** In a packed view, pcoll_packed_locate() must still turn the result into an index. */
static inline uint32_t pcoll_view_index(const struct pcoll_sparse_view *view, size_t i)
{
    return view->dense ? (uint32_t)i : view->entries[i].index;
}

struct pcoll_sparse_view pcoll_view_of_dense(const float *values, uint32_t n);
struct pcoll_sparse_view pcoll_view_of_entries(const struct pcoll_entry *entries, size_t stored,
                                               uint32_t n);

/** Write what @p view stands for into its n @p values. */
void pcoll_view_copy(const struct pcoll_sparse_view *view, float *values);

void pcoll_entries_swap(struct pcoll_entries *a, struct pcoll_entries *b);

/** @return how many of @p n sorted entries have an index below @p index */
size_t pcoll_entries_below(const struct pcoll_entry *entries, size_t n, uint64_t index);

/**
 * Write a + b, both sorted.
 *
 * @param out  room for a_n + b_n entries, no part of a or b
 * @return entries written
 */
size_t pcoll_entries_add(const struct pcoll_entry *a, size_t a_n, const struct pcoll_entry *b,
                         size_t b_n, struct pcoll_entry *out);

/**
 * Add @p n sorted lists that stand one after the other in @p lists, which becomes their sum.
 * Each element is added up in double precision, and rounded once.
 *
 * @param sizes  entries of each list
 * @param work   takes the memory of the lists in exchange for its own
 */
void pcoll_entries_sum(struct pcoll_host *host, struct pcoll_entries *lists, const uint32_t *sizes,
                       int n, struct pcoll_entries *work);

/** Keep those of @p a that have an index of @p kept (both sorted), with their value in @p a. */
void pcoll_entries_intersect(struct pcoll_entries *a, const struct pcoll_entries *kept);

#endif
