#include "workloads/train/products.h"

#define TILE_ROWS 4
#define TILE_COLUMNS 2

typedef double tile_row __attribute__((vector_size(TILE_COLUMNS * sizeof(double))));

/* A tile that reaches over the edge repeats the last row, and drops the sums of the repeats. */
static const double *row_or_last(const gsl_matrix *m, size_t row)
{
    return m->data + (row < m->size1 ? row : m->size1 - 1) * m->tda;
}

static void add_tile(const gsl_matrix *a, size_t row, const gsl_matrix *b, size_t column,
                     gsl_matrix *out)
{
    const double *left = row_or_last(b, column), *right = row_or_last(b, column + 1);
    const double *rows[TILE_ROWS];
    tile_row sums[TILE_ROWS] = {{0}};

    for (size_t i = 0; i < TILE_ROWS; i++)
        rows[i] = row_or_last(a, row + i);
    for (size_t k = 0; k < a->size2; k++) {
        const tile_row factors = {left[k], right[k]};
        for (size_t i = 0; i < TILE_ROWS; i++)
            sums[i] += rows[i][k] * factors;
    }
    for (size_t i = 0; i < TILE_ROWS && row + i < out->size1; i++) {
        double *to = out->data + (row + i) * out->tda + column;
        to[0] += sums[i][0];
        if (column + 1 < out->size2)
            to[1] += sums[i][1];
    }
}

void pcs_train_add_dot_products(const gsl_matrix *a, const gsl_matrix *b, gsl_matrix *out)
{
    for (size_t row = 0; row < out->size1; row += TILE_ROWS) {
        for (size_t column = 0; column < out->size2; column += TILE_COLUMNS)
            add_tile(a, row, b, column, out);
    }
}

static void add_multiple(double factor, const double *restrict from, size_t n, double *restrict to)
{
    for (size_t i = 0; i < n; i++)
        to[i] += factor * from[i];
}

void pcs_train_add_outer_products(const gsl_matrix *a, const gsl_matrix *b, gsl_matrix *out)
{
    for (size_t k = 0; k < a->size1; k++) {
        for (size_t row = 0; row < out->size1; row++) {
            const double factor = a->data[k * a->tda + row];
            if (factor != 0) /* As in GSL, zero times infinity adds nothing. */
                add_multiple(factor, b->data + k * b->tda, out->size2, out->data + row * out->tda);
        }
    }
}
