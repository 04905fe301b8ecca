/*
 * The line latency = alpha + beta * bytes through runs that differ only in the gradient's size.
 *
 * The weights are 1 / latency^2, so relative errors count. Sizes span several decades, and without
 * weights the largest one would decide the fit.
 */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include <gsl/gsl_fit.h>

#include "analysis/report/report.h"
#include "sim/text/array.h"

/* Two sizes always lie on a line. */
#define SIZES_MIN 3

struct points {
    double *bytes, *latencies, *weights;
    size_t n;
    int sizes;
};

static bool must_match(const char *key)
{
    return strcmp(key, "seed") != 0 && strcmp(key, "name") != 0 &&
           strcmp(key, "collective.bytes") != 0 && strcmp(key, "collective.elements") != 0;
}

static void add_point(struct points *points, const struct pcs_summary_row *summary)
{
    const double latency_s = summary->figures.latency_mean_s, bytes = (double)summary->bytes;
    size_t same = 0;

    if (!(latency_s > 0))
        return;
    while (same < points->n && points->bytes[same] != bytes)
        same++;
    points->sizes += same == points->n;
    points->bytes[points->n] = bytes;
    points->latencies[points->n] = latency_s;
    points->weights[points->n++] = 1 / (latency_s * latency_s);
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

/** Fit the runs that match run @p first, and mark them as used. @param points  empty */
static int fit_from(struct pcs_report *report, int first, bool *is_used, struct points points)
{
    struct pcs_report_group fit = {.members = calloc((size_t)report->runs_n, sizeof(int))};

    if (!fit.members || PCS_GROW(report->fits, report->fits_n) < 0) {
        free(fit.members);
        return -1;
    }
    for (int i = first; i < report->runs_n; i++) {
        if (is_used[i] || !pcs_report_is_alike(&report->runs[first], &report->runs[i], must_match))
            continue;
        is_used[i] = true;
        fit.members[fit.members_n++] = i;
        add_point(&points, &report->runs[i].summary);
    }
    if (points.sizes < SIZES_MIN) {
        free(fit.members);
        return 0;
    }
    add_line(&points, &fit.metrics);
    report->fits[report->fits_n++] = fit;
    return fit.metrics.failed ? -1 : 0;
}

int pcs_report_fit_latency(struct pcs_report *report)
{
    const size_t n = (size_t)report->runs_n;

    if (pcs_report_common(report, NULL).bytes > 0)
        return 0; /* All runs have the same size. */
    double *values = calloc(3 * n, sizeof *values);
    bool *is_used = calloc(n, sizeof *is_used);
    int rc = values && is_used ? 0 : -1;
    for (int i = 0; rc == 0 && i < report->runs_n; i++) {
        const struct points points = {
            .bytes = values, .latencies = values + n, .weights = values + 2 * n};
        rc = is_used[i] ? 0 : fit_from(report, i, is_used, points);
    }
    free(values);
    free(is_used);
    return rc;
}
