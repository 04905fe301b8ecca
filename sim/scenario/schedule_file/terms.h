/*
 * Symbolic sums. A term is the contribution of one rank, or the sum of two earlier terms.
 *
 * Sets of contributors would take a bit for each rank in every block of every rank. Terms are
 * shared instead: a row that adds many blocks of equal origin makes a single one.
 */
#ifndef PCS_SCHEDULE_FILE_TERMS_H
#define PCS_SCHEDULE_FILE_TERMS_H

#include <stdint.h>

#define PCS_NO_TERM (-1)

struct pcs_term {
    int left, right; /**< of a sum; PCS_NO_TERM in a contribution */
    int row;         /**< that made the sum */
    int size;        /**< contributions in it, but at most one more than there are ranks */
    uint32_t visit;  /**< the last search that has reached it */
    bool is_total;   /**< it is known to hold every contribution once */
};

struct pcs_terms {
    int ranks; /**< the first so many terms are the contributions */
    struct pcs_term *at;
    int n;
    uint32_t searches;
    int *stack;
};

void pcs_terms_init(struct pcs_terms *terms, int ranks);
void pcs_terms_fini(struct pcs_terms *terms);

/** @return the new sum */
int pcs_terms_add(struct pcs_terms *terms, int left, int right, int row);

/** @return whether @p term holds the contribution of each rank exactly once */
bool pcs_terms_is_total(struct pcs_terms *terms, int term);

/**
 * Find where a contribution was first counted twice on the way to @p term.
 *
 * @param rank  receives a rank that is in both parts of the returned sum
 * @return that sum, or PCS_NO_TERM if nothing is counted twice
 */
int pcs_terms_find_doubling(struct pcs_terms *terms, int term, int *rank);

/** @return a rank whose contribution is missing in a term without doubling that is no total */
int pcs_terms_find_missing(struct pcs_terms *terms, int term);

#endif
