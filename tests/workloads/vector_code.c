/*
 * The code with vector instructions gives the bits of GSL's plain loops. A second variant of this
 * test is built without AVX2.
 */
#include <math.h>

#include <criterion/criterion.h>
#include <gsl/gsl_blas.h>

#include "workloads/stream.h"
#include "workloads/train/products.h"

enum { SIDE = 23, CELLS = SIDE * SIDE };

struct operands {
    float floats[CELLS];
    const float *points[SIDE];
    double inputs[CELLS], weights[CELLS], ours[CELLS], gsls[CELLS];
};

/* The points are stored in reverse order. Some weights are zero, and add no term to a gradient. */
static struct pcs_train_rows fill(struct operands *o, size_t n, size_t size, bool has_points)
{
    for (size_t i = 0; i < CELLS; i++) {
        o->floats[i] = tanf((float)i);
        o->weights[i] = i % 7 == 3 ? 0 : sin((double)i);
        o->ours[i] = o->gsls[i] = cos((double)i);
    }
    for (size_t i = 0; i < n; i++) {
        o->points[i] = o->floats + (n - 1 - i) * size;
        for (size_t k = 0; k < size; k++)
            o->inputs[i * size + k] = o->points[i][k] * (has_points ? 1 : 0.1);
    }
    return has_points ? (struct pcs_train_rows){.n = n, .size = size, .points = o->points}
                      : (struct pcs_train_rows){.n = n, .size = size, .values = o->inputs};
}

static bool products_agree(size_t n, size_t size, size_t units, bool has_points)
{
    struct operands o;
    const struct pcs_train_rows rows = fill(&o, n, size, has_points);
    const gsl_matrix inputs = gsl_matrix_view_array(o.inputs, n, size).matrix;
    const gsl_matrix weights = gsl_matrix_view_array(o.weights, units, size).matrix;
    const gsl_matrix slopes = gsl_matrix_view_array(o.weights, n, units).matrix;
    gsl_matrix ours = gsl_matrix_view_array(o.ours, n, units).matrix;
    gsl_matrix gsls = gsl_matrix_view_array(o.gsls, n, units).matrix;
    bool agree = true;

    pcs_train_add_dot_products(&rows, &weights, &ours);
    gsl_blas_dgemm(CblasNoTrans, CblasTrans, 1, &inputs, &weights, 1, &gsls);
    ours = gsl_matrix_view_array(o.ours, units, size).matrix;
    gsls = gsl_matrix_view_array(o.gsls, units, size).matrix;
    pcs_train_add_outer_products(&slopes, &rows, &ours);
    gsl_blas_dgemm(CblasTrans, CblasNoTrans, 1, &slopes, &inputs, 1, &gsls);
    for (size_t i = 0; i < CELLS; i++)
        agree = agree && o.ours[i] == o.gsls[i];
    return agree;
}

Test(vector_code, products_have_the_bits_of_gsl)
{
#ifdef __FP_FAST_FMA
    cr_skip_test("GSL and this build may fuse different multiplications");
#endif
    for (size_t n = 1; n <= 11; n++) {
        for (size_t units = 1; units <= SIDE; units++) {
            const size_t size = 1 + n * units % SIDE;
            cr_assert(products_agree(n, size, units, true) && products_agree(n, size, units, false),
                      "%zu rows of %zu inputs, and %zu units", n, size, units);
        }
    }
}

/* The second start lets the lower half of Philox's counter wrap around. */
Test(vector_code, words_in_bulk_are_those_of_single_draws)
{
    const uint64_t starts[] = {0, (UINT64_C(4) << 32) - 4000};
    gsl_rng *single = pcs_stream_create(7, PCS_PURPOSE_GRADIENT, 3);
    gsl_rng *bulk = pcs_stream_create(7, PCS_PURPOSE_GRADIENT, 0);
    uint32_t words[100];

    for (size_t start = 0; start < 2; start++) {
        uint64_t drawn = starts[start];
        if (drawn > 0)
            pcs_stream_seek(single, 3, drawn);
        for (size_t n = 0; n < 100; drawn += n++) {
            size_t wrong = 0;
            if (n % 3 == 0)
                pcs_stream_seek(bulk, 3, drawn);
            pcs_stream_fill(bulk, words, n);
            for (size_t i = 0; i < n; i++)
                wrong += words[i] != gsl_rng_get(single);
            cr_assert(wrong == 0, "%zu of %zu words differ", wrong, n);
        }
    }
    gsl_rng_free(bulk);
    gsl_rng_free(single);
}
