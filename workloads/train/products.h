/*
 * The matrix products of a layer. Each sum is formed in the order of GSL's reference dgemm and has
 * its bits, but several sums advance together, so that no addition waits for the previous one. An
 * optimised BLAS would make results depend on the processor.
 */
#ifndef PCS_TRAIN_PRODUCTS_H
#define PCS_TRAIN_PRODUCTS_H

#include <gsl/gsl_matrix.h>

/** Add @p a times the transpose of @p b to @p out, which overlaps neither. */
void pcs_train_add_dot_products(const gsl_matrix *a, const gsl_matrix *b, gsl_matrix *out);

/** Add the transpose of @p a times @p b to @p out, which overlaps neither. */
void pcs_train_add_outer_products(const gsl_matrix *a, const gsl_matrix *b, gsl_matrix *out);

#endif
