/*
 * The sequence of random subsets behind random-k: k of P ranks for each step.
 *
 * Every rank needs the same sequence. Ranks that open it through one cache share it, so each subset
 * is drawn once and a step costs O(P) in total instead of O(P) per rank.
 */
#ifndef PCS_WORKLOADS_DISTRIBUTIONS_SUBSETS_H
#define PCS_WORKLOADS_DISTRIBUTIONS_SUBSETS_H

#include <stdint.h>

#include "workloads/stream.h"

/** Everything that determines a sequence. */
struct pcs_subsets_key {
    uint64_t seed;
    enum pcs_purpose purpose;
    uint32_t stream;
    int ranks, k;
};

struct pcs_subsets;
struct pcs_subsets_cache;

/** @return an empty cache, which several threads may use at once */
struct pcs_subsets_cache *pcs_subsets_cache_create(void);
/** Release a cache after all its sequences have been closed. */
void pcs_subsets_cache_destroy(struct pcs_subsets_cache *cache);

/**
 * Open a sequence. A shared one takes one bit per rank and step.
 *
 * @param cache  NULL gives a private sequence, which keeps only its latest step
 * @return the sequence, for pcs_subsets_close(); NULL when out of memory
 */
struct pcs_subsets *pcs_subsets_open(struct pcs_subsets_cache *cache,
                                     const struct pcs_subsets_key *key);
void pcs_subsets_close(struct pcs_subsets *subsets);

/** @return whether @p rank is in the subset of @p step */
bool pcs_subsets_contains(struct pcs_subsets *subsets, uint32_t step, int rank);

#endif
