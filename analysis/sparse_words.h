/*
 * The words that a step of a sparse kind costs, and their published bound.
 */
#ifndef PCS_ANALYSIS_SPARSE_WORDS_H
#define PCS_ANALYSIS_SPARSE_WORDS_H

#include <stdint.h>

#include "sim/kinds/kinds.h"

/** The phases of the measured steps so far. It starts zeroed. */
struct pcs_sparse_words {
    double sum, steps;  /**< of the finished steps that count */
    uint32_t step;      /**< that is being added */
    double step_words;  /**< its words so far */
    unsigned has_phase; /**< a bit for each of its phases that has been added */
};

/** Add `cost_words` of a phase. Steps come in order, and each rank may repeat a phase. */
void pcs_sparse_words_add(struct pcs_sparse_words *words, uint32_t step, const char *phase,
                          uint64_t cost);

/** @return the mean without bookkeeping, over the steps that find no exact threshold; or NAN */
double pcs_sparse_words_per_step(const struct pcs_sparse_words *words);

/** @return the greatest words per step by the table in docs/algorithms/sparse.md, if each rank
 *  selects @p k of @p n elements */
double pcs_sparse_words_bound(enum pcs_kind kind, int ranks, double k, double n);

#endif
