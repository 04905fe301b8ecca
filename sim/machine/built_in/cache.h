/*
 * With thousands of ranks, most objects miss the processor's caches. The machine therefore aligns
 * them to cache lines, and asks for them before it needs them.
 */
#ifndef PCS_BUILT_IN_CACHE_H
#define PCS_BUILT_IN_CACHE_H

#include <stddef.h>

#define PCS_CACHE_LINE 64

static inline size_t pcs_whole_cache_lines(size_t bytes)
{
    return (bytes + PCS_CACHE_LINE - 1) / PCS_CACHE_LINE * PCS_CACHE_LINE;
}

/** Start to load @p lines_before cache lines before @p object, and @p lines from it on. Any address
 *  is allowed. GCC drops the calls of a function that only prefetches, unless it is inlined. */
__attribute__((always_inline)) static inline void pcs_prefetch_around(const void *object,
                                                                      int lines_before, int lines)
{
    for (ptrdiff_t line = -lines_before; line < lines; line++)
        __builtin_prefetch((const char *)object + line * PCS_CACHE_LINE);
}

__attribute__((always_inline)) static inline void pcs_prefetch(const void *object, int lines)
{
    pcs_prefetch_around(object, 0, lines);
}

#endif
