/*
 * Fits a line to the large sizes of a benchmark, by relative error, and expresses it as a cluster
 * of the model `gpus`. A benchmark cannot separate the links inside a node from those between
 * nodes, so with several nodes the whole time is attributed to the latter.
 */
#include <limits.h>
#include <math.h>
#include <stdarg.h>
#include <string.h>

#include <gsl/gsl_fit.h>

#include "platforms/benchmark/benchmark.h"

#define MIB (UINT64_C(1) << 20)
#define LARGE_BYTES (16 * MIB)
#define POOR_FIT 0.25

/* The fastest link that the model allows stands for the links that do not limit the allreduce. */
#define FAST_LATENCY_S 1e-6
#define FAST_BYTES_PER_S 2e12
#define SLOWEST_BYTES_PER_S 1e6
/* The part of the intercept that the simulation spends in calls and inside the nodes. */
#define HOST_LATENCY_S 16e-6

__attribute__((format(printf, 2, 3))) static void warn(struct pcs_benchmark_fit *fit,
                                                       const char *format, ...)
{
    const size_t length = strlen(fit->warnings);
    va_list arguments;

    va_start(arguments, format);
    vsnprintf(fit->warnings + length, sizeof fit->warnings - length, format, arguments);
    va_end(arguments);
}

/** @return the greatest relative error of the line */
static double fit_line(const struct pcs_benchmark *b, struct pcs_benchmark_fit *fit)
{
    double x[PCS_BENCHMARK_SIZES_MAX] = {0}, y[PCS_BENCHMARK_SIZES_MAX] = {0},
           w[PCS_BENCHMARK_SIZES_MAX] = {0};
    double slope = 0, unused[4], worst = 0;
    size_t n = 0;

    for (const struct pcs_benchmark_point *p = b->points; p < b->points + b->points_n; p++) {
        if (p->bytes < fit->from_bytes)
            continue;
        x[n] = (double)p->bytes;
        y[n] = p->seconds;
        w[n++] = 1 / (p->seconds * p->seconds);
    }
    if (n > 1 && x[n - 1] >= 2 * x[0])
        gsl_fit_wlinear(x, 1, w, 1, y, 1, n, &fit->latency_s, &slope, &unused[0], &unused[1],
                        &unused[2], &unused[3]);
    else
        warn(fit,
             "The benchmark has only one large size, so its latency counts as lost bandwidth.\n");
    if (fit->latency_s < 0 || !(slope > 0)) {
        fit->latency_s = 0;
        gsl_fit_wmul(x, 1, w, 1, y, 1, n, &slope, &unused[0], &unused[1]);
    }
    fit->bytes_per_s = 1 / slope;
    for (size_t i = 0; i < n; i++)
        worst = fmax(worst, fabs((fit->latency_s + slope * x[i]) / y[i] - 1));
    return worst;
}

static int write_platform(const struct pcs_benchmark *b, struct pcs_benchmark_fit *fit,
                          struct pcs_error *error)
{
    const int ranks = b->job.ranks, nodes = b->job.nodes, per_node = ranks / nodes;
    const double bus_bytes_per_s = 2.0 * (ranks - 1) / ranks * fit->bytes_per_s;
    const double rate = nodes > 1 ? bus_bytes_per_s / per_node : bus_bytes_per_s;
    const double hops = 2 * log2(nodes > 1 ? nodes : ranks);
    const double latency_s = fmax((fit->latency_s - HOST_LATENCY_S) / hops, FAST_LATENCY_S);
    char fitted[64], fast[64];

    if (!(rate >= SLOWEST_BYTES_PER_S && rate <= FAST_BYTES_PER_S))
        return pcs_error_set(error,
                             "%.400s: the times imply links of %.3g GB/s; expected 0.001 to 2000",
                             b->name, rate / 1e9);
    snprintf(fitted, sizeof fitted, "%.2fus + %.5gGBps", 1e6 * latency_s, rate / 1e9);
    snprintf(fast, sizeof fast, "%gus + %gGBps", 1e6 * FAST_LATENCY_S, FAST_BYTES_PER_S / 1e9);
    snprintf(
        fit->platform, sizeof fit->platform,
        "{model: gpus, gpus: %d, ranks_per_node: %d, ring_nodes: %d, inside: [%s], between: [%s]}",
        per_node, per_node, PCS_BENCHMARK_RING_NODES, nodes > 1 ? fast : fitted, fitted);
    return 0;
}

int pcs_benchmark_fit(const struct pcs_benchmark *b, struct pcs_benchmark_fit *fit,
                      struct pcs_error *error)
{
    const uint64_t largest = b->points[b->points_n - 1].bytes;

    if (largest < MIB)
        return pcs_error_set(
            error,
            "%.400s: no size reaches 1 MiB, so the bandwidth is unknown; measure with "
            "all_reduce_perf -b 8 -e 1G -f 2 or osu_allreduce -m 268435456",
            b->name);
    *fit = (struct pcs_benchmark_fit){.from_bytes =
                                          largest < 4 * LARGE_BYTES ? largest / 4 : LARGE_BYTES,
                                      .ranks_max = b->job.nodes == 1 ? b->job.ranks : INT_MAX};
    const double worst = fit_line(b, fit);
    if (worst > POOR_FIT)
        warn(fit, "The fitted network misses the benchmark's times by up to %.0f %%.\n",
             100 * worst);
    if (largest < 4 * LARGE_BYTES)
        warn(
            fit,
            "The benchmark ends at %.3g MiB, so the times of larger allreduces are extrapolated.\n",
            (double)largest / MIB);
    if (b->job.nodes == 2)
        warn(fit, "The benchmark ran on two nodes, which often reach a higher bandwidth than more "
                  "nodes do.\n");
    if (b->incomplete_rows > 0)
        warn(fit, "Incomplete rows of the benchmark were skipped: %d.\n", b->incomplete_rows);
    return write_platform(b, fit, error);
}

int pcs_benchmark_check_size(const struct pcs_benchmark_fit *fit, int64_t gpus,
                             struct pcs_error *error)
{
    if (gpus <= fit->ranks_max)
        return 0;
    return pcs_error_set(
        error,
        "cannot tell the network of %lld GPUs from a benchmark on a single node of %d; "
        "measure on at least two nodes, preferably four",
        (long long)gpus, fit->ranks_max);
}
