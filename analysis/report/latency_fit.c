/*
 * The line latency = alpha + beta * bytes through runs that differ only in the gradient's size.
 *
 * The weights are 1 / latency^2, so relative errors count. Sizes span several decades, and without
 * weights the largest one would decide the fit.
 */
#include <math.h>
#include <string.h>

#include <gsl/gsl_fit.h>
#include <gsl/gsl_sort_double.h>

#include "analysis/report/alike.h"
#include "sim/base/text/allocate.h"

/* Two sizes always lie on a line. */
#define SIZES_MIN 3

struct points {
    double *bytes, *latencies, *weights;
    size_t n;
    int sizes;
};

static bool must_match(const struct pcs_run *, const char *key)
{
    return strcmp(key, "seed") != 0 && strcmp(key, "name") != 0 &&
           strcmp(key, "collective.bytes") != 0 && strcmp(key, "collective.elements") != 0;
}

static void add_point(struct points *points, const struct pcs_summary_row *summary)
{
    const double latency_s = summary->figures.latency_mean_s;

    if (!(latency_s > 0))
        return;
    points->bytes[points->n] = (double)summary->bytes;
    points->latencies[points->n] = latency_s;
    points->weights[points->n++] = 1 / (latency_s * latency_s);
}

/** @param sorted  has room for all points */
static int count_sizes(const struct points *points, double *sorted)
{
    int sizes = 0;

    memcpy(sorted, points->bytes, points->n * sizeof *sorted);
    gsl_sort(sorted, 1, points->n);
    for (size_t i = 0; i < points->n; i++)
        sizes += i == 0 || sorted[i] > sorted[i - 1];
    return sizes;
}

static struct pcs_interval interval_of(double value, double variance, const struct points *points)
{
    const double half = pcs_student((double)points->n - 2) * sqrt(variance);
    struct pcs_interval interval = {.low = value - half, .high = value + half};

    snprintf(interval.method, sizeof interval.method, "line through %zu runs of %d sizes",
             points->n, points->sizes);
    return interval;
}

static void add_line(const struct points *points, struct pcs_metrics *metrics)
{
    double alpha, beta, alpha_variance, covariance, beta_variance, squares;

    gsl_fit_wlinear(points->bytes, 1, points->weights, 1, points->latencies, 1, points->n, &alpha,
                    &beta, &alpha_variance, &covariance, &beta_variance, &squares);
    /* The weights are known only up to a factor, which the residuals estimate. */
    const double factor = squares / ((double)points->n - 2);
    pcs_metrics_add(metrics, "latency_alpha", "s", alpha,
                    interval_of(alpha, alpha_variance * factor, points));
    pcs_metrics_add(metrics, "latency_beta", "s/byte", beta,
                    interval_of(beta, beta_variance * factor, points));
}

/** Move a group into the report's fits if it has enough sizes.
 *  @param values  has room for four numbers per run */
static void fit(struct pcs_report *report, struct pcs_report_group *group, double *values)
{
    const size_t n = (size_t)group->members_n;
    struct points points = {.bytes = values, .latencies = values + n, .weights = values + 2 * n};

    pcs_report_sort_members(report, group);
    for (int i = 0; i < group->members_n; i++)
        add_point(&points, &report->runs[group->members[i]].summary);
    points.sizes = count_sizes(&points, values + 3 * n);
    if (points.sizes < SIZES_MIN)
        return;
    add_line(&points, &group->metrics);
    *PCS_PUSH(report->fits, report->fits_n) = *group;
    *group = (struct pcs_report_group){.members = NULL};
}

void pcs_report_fit_latency(struct pcs_report *report)
{
    if (pcs_report_common(report, NULL).bytes > 0)
        return; /* All runs have the same size. */
    [[gnu::cleanup(pcs_free)]] double *values = PCS_NEW(double, 4 * (size_t)report->runs_n);
    const struct pcs_report_groups alike = pcs_report_divide(report, must_match);
    for (int i = 0; i < alike.n; i++)
        fit(report, &alike.items[i], values);
    pcs_report_groups_fini(alike);
}
