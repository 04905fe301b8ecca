/*
 * Aligned copies of a trace (workloads/copies.h) for samplers. The ranks of all runs share the
 * prepared times, and the ranks of runs with one seed share the shifts.
 */
#ifndef PCS_WORKLOADS_DISTRIBUTIONS_ALIGNED_H
#define PCS_WORKLOADS_DISTRIBUTIONS_ALIGNED_H

#include "workloads/copies.h"
#include "workloads/delay.h"

/** The cache of one trace spec. It is thread-safe, and stays empty until a sampler needs it.
 *  @return NULL when there is no memory */
void *pcs_aligned_cache_create(void);
void pcs_aligned_cache_destroy(void *cache);

struct pcs_aligned; /* the copies of one trace under one seed */

/** Blocks while the trace is prepared. Without a cache in @p trace, each call prepares it anew.
 *  @return the copies, for pcs_aligned_close(); NULL when there is no memory */
struct pcs_aligned *pcs_aligned_open(const struct pcs_delay_spec *trace, uint64_t seed);
void pcs_aligned_close(struct pcs_aligned *aligned);

/** @return the time of @p rank, which lies beyond the measured ranks, in @p step */
double pcs_aligned_time_s(const struct pcs_aligned *aligned, int rank, uint32_t step);

#endif
