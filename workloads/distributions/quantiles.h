/*
 * The quantile functions of the continuous distributions, for `correlated`.
 */
#ifndef PCS_WORKLOADS_DISTRIBUTIONS_QUANTILES_H
#define PCS_WORKLOADS_DISTRIBUTIONS_QUANTILES_H

#include "workloads/distribution.h"

pcs_quantile_function pcs_uniform_quantile, pcs_normal_quantile, pcs_lognormal_quantile,
    pcs_exponential_quantile, pcs_gamma_quantile, pcs_weibull_quantile, pcs_pareto_quantile,
    pcs_bimodal_quantile, pcs_empirical_quantile, pcs_scale_quantile;

#endif
