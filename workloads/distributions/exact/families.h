/*
 * Closed forms of the continuous distributions. Their parameters are those of the delay model.
 */
#ifndef PCS_WORKLOADS_DISTRIBUTIONS_EXACT_FAMILIES_H
#define PCS_WORKLOADS_DISTRIBUTIONS_EXACT_FAMILIES_H

#include "workloads/distribution.h"

struct pcs_moments {
    double mean, variance;
};

struct pcs_family {
    const struct pcs_distribution *distribution;
    struct pcs_moments (*moments)(const double *p);
    /** The probability of more than @p x seconds. It requires x > 0 and a positive variance. */
    double (*survival)(const double *p, double x);
};

/** @return the closed forms of a distribution, or NULL if it is not continuous */
const struct pcs_family *pcs_family_find(const struct pcs_distribution *distribution);

#endif
