/*
 * The times of a benchmark as a function of the size and of the number of ranks.
 */
#include <math.h>

#include <gsl/gsl_fit.h>

#include "platforms/benchmark/benchmark.h"

double pcs_benchmark_fit_line(const struct pcs_benchmark_point *points, int n,
                              struct pcs_time *line)
{
    double x[PCS_BENCHMARK_SIZES_MAX] = {}, y[PCS_BENCHMARK_SIZES_MAX] = {},
           w[PCS_BENCHMARK_SIZES_MAX] = {};
    double latency_s = 0, slope = 0, unused[4], worst = 0;

    for (int i = 0; i < n; i++) {
        x[i] = (double)points[i].bytes;
        y[i] = points[i].seconds;
        w[i] = 1 / (y[i] * y[i]);
    }
    if (n > 1 && x[n - 1] >= 2 * x[0])
        gsl_fit_wlinear(x, 1, w, 1, y, 1, (size_t)n, &latency_s, &slope, &unused[0], &unused[1],
                        &unused[2], &unused[3]);
    if (!(latency_s >= 0) || !(slope > 0)) {
        latency_s = 0;
        gsl_fit_wmul(x, 1, w, 1, y, 1, (size_t)n, &slope, &unused[0], &unused[1]);
    }
    for (int i = 0; i < n; i++)
        worst = fmax(worst, fabs((latency_s + slope * x[i]) / y[i] - 1));
    *line = (struct pcs_time){latency_s, 1 / slope};
    return worst;
}

/** Between two measured sizes the time is linear. Beyond the largest size it grows at the rate of
 *  the line, and below the smallest it falls towards the line's latency. */
static struct pcs_benchmark_time interpolate(const struct pcs_benchmark_fit *fit, double bytes)
{
    const struct pcs_benchmark *b = fit->benchmark;
    const struct pcs_benchmark_point *above = b->points, *last = &b->points[b->points_n - 1];

    while (above < last && (double)above->bytes < bytes)
        above++;
    double slope = 1 / fit->line.bytes_per_s;
    if (above > b->points && bytes <= (double)above->bytes)
        slope = (above->seconds - above[-1].seconds) / (double)(above->bytes - above[-1].bytes);
    else if (bytes <= (double)above->bytes)
        slope = fmax(slope, (above->seconds - fit->line.latency_s) / (double)above->bytes);
    if (bytes < (double)b->points[0].bytes)
        slope = fmin(slope, above->seconds / (double)above->bytes);
    const double intercept_s = above->seconds - slope * (double)above->bytes;
    const double seconds = intercept_s + slope * bytes;

    /* A change of algorithm flattens a stretch of the curve, which does not make it latency. The
     * latency is therefore at most that of the line, or that which the smallest size shows. */
    const double most_s =
        fmax(fit->line.latency_s,
             b->points[0].seconds - (double)b->points[0].bytes / fit->line.bytes_per_s);
    return (struct pcs_benchmark_time){seconds, fmax(fmin(fmin(intercept_s, most_s), seconds), 0)};
}

/* On other numbers of ranks the bus bandwidth is taken to stay, and the latency to grow with the
 * depth of a tree over the nodes. */
struct pcs_benchmark_time pcs_benchmark_predict(const struct pcs_benchmark_fit *fit, int ranks,
                                                double bytes)
{
    const struct pcs_benchmark_job job = fit->benchmark->job;
    const struct pcs_benchmark_time measured = interpolate(fit, bytes);
    const double depth = job.nodes > 1
                             ? log2(ceil((double)ranks * job.nodes / job.ranks)) / log2(job.nodes)
                             : log2(ranks) / log2(job.ranks);
    const double volume = (1 - 1.0 / ranks) / (1 - 1.0 / job.ranks);
    const double host_s = fmin(measured.latency_s, PCS_BENCHMARK_HOST_LATENCY_S);
    const double latency_s = host_s + depth * (measured.latency_s - host_s);

    return (struct pcs_benchmark_time){latency_s + volume * (measured.seconds - measured.latency_s),
                                       latency_s};
}
