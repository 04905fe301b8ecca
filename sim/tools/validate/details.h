/*
 * Figures of a run that summary.csv lacks and the CSV tables of `validate` need.
 */
#ifndef PCS_VALIDATE_DETAILS_H
#define PCS_VALIDATE_DETAILS_H

#include "sim/run/execute.h"

/** Sparse traffic of one step, in the order of the columns of ok-topk.csv. */
enum pcs_sparse_figure {
    PCS_SPARSE_SELECTED,
    PCS_SPARSE_GATHERED,
    PCS_SPARSE_WORDS,
    PCS_SPARSE_WORDS_LOW, /**< the published bounds on the words */
    PCS_SPARSE_WORDS_HIGH,
    PCS_SPARSE_BOOKKEEPING,
    PCS_SPARSE_COMMUNICATION_S,
    PCS_SPARSE_SELECT_S,
    PCS_SPARSE_FIGURES
};

/** Means over the steps after the warm-up; NAN where a figure does not apply. */
struct pcs_run_details {
    double round_s, initiator;
    double closed_form_s; /**< the latency under a linear skew, given the initiators and round_s */
    double sparse[PCS_SPARSE_FIGURES]; /**< without the steps that compute exact thresholds */
};

/** As pcs_execute(), with the details. */
void pcs_execute_with_details(struct pcs_execution *execution, const atomic_bool *stop,
                              struct pcs_run_details *details);

#endif
