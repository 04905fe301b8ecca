/*
 * The expected times of the slowest and the fastest rank in a step.
 */
#ifndef PCS_WORKLOADS_DISTRIBUTIONS_EXACT_EXTREMES_H
#define PCS_WORKLOADS_DISTRIBUTIONS_EXACT_EXTREMES_H

#include "workloads/delay.h"

struct pcs_extremes {
    double max, min;
};

/** GSL's error handler must be turned off. @return NANs if the ranks depend on each other in a way
 *  that has no closed form, or if the computation would take more than a few seconds */
struct pcs_extremes pcs_extremes_exact(const struct pcs_delay_spec *spec, int ranks, double work_s);

#endif
