/*
 * With thousands of ranks, most objects miss the processor's caches. The machine therefore aligns
 * them to cache lines, and asks for them before it needs them.
 */
#ifndef PCS_BUILT_IN_CACHE_H
#define PCS_BUILT_IN_CACHE_H

#include <stddef.h>
#include <stdint.h>

#define PCS_CACHE_LINE 64

static inline size_t pcs_whole_cache_lines(size_t bytes)
{
    return (bytes + PCS_CACHE_LINE - 1) / PCS_CACHE_LINE * PCS_CACHE_LINE;
}

/** Start to load @p lines cache lines from @p object on, which may be any address. GCC drops a
 *  function that only prefetches unless it is inlined. */
__attribute__((always_inline)) static inline void pcs_prefetch(const void *object, int lines)
{
    for (int line = 0; line < lines; line++)
        __builtin_prefetch((const void *)((uintptr_t)object + (size_t)line * PCS_CACHE_LINE));
}

#endif
