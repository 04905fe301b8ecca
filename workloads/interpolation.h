/*
 * A smooth function on [2^-32, 1] as a table, for loops that cannot afford to call it. Each octave
 * has 128 cells of equal width, in which the table is linear. The leading bits of a double thus
 * name its cell, and a pole at zero is resolved as finely as the rest.
 *
 * As a quantile function, the table gives the exact probabilities at the ends of the cells. Inside
 * them, the relative error of a probability is below 10^-4 for tails as heavy as x^-0.5.
 */
#ifndef PCS_WORKLOADS_INTERPOLATION_H
#define PCS_WORKLOADS_INTERPOLATION_H

#include <float.h>
#include <stdint.h>
#include <string.h>

constexpr double PCS_INTERPOLATION_LEAST = 0x1p-32;
constexpr int PCS_INTERPOLATION_OCTAVES = 32;
constexpr int PCS_INTERPOLATION_BITS = 7;

struct pcs_interpolation {
    /** The last cell holds only 1. */
    struct pcs_line {
        double offset, slope;
    } cells[(PCS_INTERPOLATION_OCTAVES << PCS_INTERPOLATION_BITS) + 1];
};

void pcs_interpolation_init(struct pcs_interpolation *table,
                            double (*function)(const void *context, double x), const void *context);

/** @param x  from PCS_INTERPOLATION_LEAST to 1 */
static inline double pcs_interpolate(const struct pcs_interpolation *table, double x)
{
    constexpr uint64_t FIRST_EXPONENT = DBL_MAX_EXP - 1 - PCS_INTERPOLATION_OCTAVES;
    uint64_t bits;

    memcpy(&bits, &x, sizeof bits);
    bits >>= DBL_MANT_DIG - 1 - PCS_INTERPOLATION_BITS;
    const struct pcs_line *line = &table->cells[bits - (FIRST_EXPONENT << PCS_INTERPOLATION_BITS)];
    return line->offset + x * line->slope;
}

#endif
