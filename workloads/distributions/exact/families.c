#include "workloads/distributions/exact/families.h"

#include <math.h>
#include <stdcountof.h>

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_pow_int.h>
#include <gsl/gsl_randist.h>
#include <gsl/gsl_sf_exp.h>
#include <gsl/gsl_sf_gamma.h>

/* uniform: low, high */
static struct pcs_moments uniform_moments(const double *p)
{
    return (struct pcs_moments){(p[0] + p[1]) / 2, gsl_pow_2(p[1] - p[0]) / 12};
}

static double uniform_survival(const double *p, double x)
{
    return gsl_cdf_flat_Q(x, p[0], p[1]);
}

/* normal, truncated at 0: mean, sd */
static struct pcs_moments normal_moments(const double *p)
{
    const double z = p[0] / p[1];

    if (!isfinite(z))
        return (struct pcs_moments){p[0], 0};
    const double hazard = gsl_ran_ugaussian_pdf(z) / gsl_cdf_ugaussian_P(z);
    return (struct pcs_moments){p[0] + p[1] * hazard, p[1] * p[1] * (1 - hazard * (z + hazard))};
}

static double normal_survival(const double *p, double x)
{
    return gsl_cdf_gaussian_Q(x - p[0], p[1]) / gsl_cdf_gaussian_P(p[0], p[1]);
}

/* lognormal: median, sigma */
static struct pcs_moments lognormal_moments(const double *p)
{
    const double mean = p[0] * exp(p[1] * p[1] / 2);

    return (struct pcs_moments){mean, mean * mean * expm1(p[1] * p[1])};
}

static double lognormal_survival(const double *p, double x)
{
    return gsl_cdf_lognormal_Q(x / p[0], 0, p[1]);
}

/* lognormal: mean, sd */
static struct pcs_moments stated_moments(const double *p)
{
    return (struct pcs_moments){p[0], p[1] * p[1]};
}

static double lognormal_survival_by_moments(const double *moments, double x)
{
    double p[2];

    pcs_lognormal_of_moments(moments, p);
    return lognormal_survival(p, x);
}

/* exponential: mean */
static struct pcs_moments exponential_moments(const double *p)
{
    return (struct pcs_moments){p[0], p[0] * p[0]};
}

static double exponential_survival(const double *p, double x)
{
    return gsl_cdf_exponential_Q(x, p[0]);
}

/* gamma: shape, scale */
static struct pcs_moments gamma_moments(const double *p)
{
    return (struct pcs_moments){p[0] * p[1], p[0] * p[1] * p[1]};
}

static double gamma_survival(const double *p, double x)
{
    /* Beyond this bound the probability is below 1e-300, and GSL's series do not converge. */
    return x / p[1] > 10 * p[0] + 2000 ? 0 : gsl_cdf_gamma_Q(x, p[0], p[1]);
}

/* Weibull: shape, scale */
static struct pcs_moments weibull_moments(const double *p)
{
    const double first = gsl_sf_lngamma(1 + 1 / p[0]), second = gsl_sf_lngamma(1 + 2 / p[0]);
    const double mean = p[1] * exp(first);

    return (struct pcs_moments){mean, mean * mean * expm1(second - 2 * first)};
}

static double weibull_survival(const double *p, double x)
{
    return gsl_cdf_weibull_Q(x, p[1], p[0]);
}

/* bounded Pareto: shape, low, high. With r = log(low / high), moment k is
 * low^k exprel((shape - k) r) / exprel(shape r), which also holds for shape = k. */
static struct pcs_moments pareto_moments(const double *p)
{
    const double r = log(p[1] / p[2]), norm = gsl_sf_exprel(p[0] * r);
    const double first = gsl_sf_exprel((p[0] - 1) * r) / norm;
    const double second = gsl_sf_exprel((p[0] - 2) * r) / norm;

    return (struct pcs_moments){p[1] * first, p[1] * p[1] * fmax(second - first * first, 0)};
}

static double pareto_survival(const double *p, double x)
{
    if (x <= p[1] || x >= p[2])
        return x <= p[1];
    /* This product avoids the cancellation in x^-shape - high^-shape. */
    return gsl_cdf_pareto_Q(x, p[0], p[1]) * expm1(p[0] * log(x / p[2])) /
           expm1(p[0] * log(p[1] / p[2]));
}

const struct pcs_family *pcs_family_find(const struct pcs_distribution *distribution)
{
    static const struct pcs_family families[] = {
        {&pcs_uniform, uniform_moments, uniform_survival},
        {&pcs_normal, normal_moments, normal_survival},
        {&pcs_lognormal, lognormal_moments, lognormal_survival},
        {&pcs_lognormal_by_moments, stated_moments, lognormal_survival_by_moments},
        {&pcs_exponential, exponential_moments, exponential_survival},
        {&pcs_gamma, gamma_moments, gamma_survival},
        {&pcs_weibull, weibull_moments, weibull_survival},
        {&pcs_pareto, pareto_moments, pareto_survival},
    };

    for (size_t i = 0; i < countof(families); i++) {
        if (families[i].distribution == distribution)
            return &families[i];
    }
    return NULL;
}
