/*
 * Choosing vector instructions at run time. The build allows no fused multiply-add, and the
 * compiler keeps the order of every sum, so both versions of a function give the same bits.
 */
#ifndef PCS_BASE_AVX2_H
#define PCS_BASE_AVX2_H

#include <limits.h> /* __GLIBC__ */

/** Such a function is compiled anew for each caller's instructions and constant arguments. */
#define PCS_TEMPLATE __attribute__((always_inline)) static inline

/* A function with PCS_ALSO_AVX2 has two versions, of which glibc's loader chooses one. That fails
   with the thread sanitizer. Clang needs the definition before the first call in its file. Tests
   define PCS_WITHOUT_AVX2. */
#if defined(__x86_64__) && defined(__GLIBC__) && !__has_feature(thread_sanitizer) &&               \
    !defined(PCS_WITHOUT_AVX2)
#define PCS_ALSO_AVX2 [[gnu::target_clones("arch=x86-64-v3", "default")]]
#define PCS_HAS_AVX2 __builtin_cpu_supports("x86-64-v3")
#else
#define PCS_ALSO_AVX2
#define PCS_HAS_AVX2 0
#endif

#endif
