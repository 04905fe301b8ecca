/*
 * Choosing vector instructions at run time. AVX2 has no fused multiply-add, and the compiler keeps
 * the order of every sum, so both versions of a function give the same bits.
 *
 * The attribute target_clones would be shorter, but it needs glibc's loader, and fails with the
 * thread sanitizer.
 */
#ifndef PCS_WORKLOADS_AVX2_H
#define PCS_WORKLOADS_AVX2_H

/** Such a function is compiled anew for each caller's instructions and constant arguments. */
#define PCS_TEMPLATE __attribute__((always_inline)) static inline

/* A function with PCS_AVX2 may be called only if PCS_HAS_AVX2. Tests define PCS_WITHOUT_AVX2. */
#if defined(__x86_64__) && !defined(PCS_WITHOUT_AVX2)
#define PCS_AVX2 __attribute__((target("avx2")))
#define PCS_HAS_AVX2 __builtin_cpu_supports("avx2")
#else
#define PCS_AVX2
#define PCS_HAS_AVX2 0
#endif

#endif
