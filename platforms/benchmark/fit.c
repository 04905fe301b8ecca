/*
 * Summarises a benchmark by a line through its large sizes, and expresses links as a cluster of the
 * model `gpus`. A benchmark cannot separate the links inside a node from those between nodes, so
 * with several nodes the whole time is attributed to the latter.
 */
#include <limits.h>
#include <math.h>

#include "platforms/benchmark/warnings.h"

#define MIB (UINT64_C(1) << 20)
#define LARGE_BYTES (16 * MIB)

/* With the highest rate, this stands for the links that do not limit the allreduce. */
#define FAST_LATENCY_S 1e-6

void pcs_benchmark_write_platform(const struct pcs_benchmark *b, struct pcs_time link,
                                  char platform[PCS_BENCHMARK_PLATFORM_SIZE])
{
    const int per_node = b->job.ranks / b->job.nodes;
    char fitted[64], fast[64];

    snprintf(fitted, sizeof fitted, "%.2fus + %.5gGBps", 1e6 * link.latency_s,
             link.bytes_per_s / 1e9);
    snprintf(fast, sizeof fast, "%gus + %gGBps", 1e6 * FAST_LATENCY_S,
             PCS_GPUS_BYTES_PER_S_MAX / 1e9);
    snprintf(
        platform, PCS_BENCHMARK_PLATFORM_SIZE,
        "{model: gpus, gpus: %d, ranks_per_node: %d, ring_nodes: %d, inside: [%s], between: [%s]}",
        per_node, per_node, PCS_BENCHMARK_RING_NODES, b->job.nodes > 1 ? fast : fitted, fitted);
}

/** The guess is that of a halving and doubling schedule on a power of two of nodes. */
static int guess_link(const struct pcs_benchmark *b, struct pcs_benchmark_fit *fit,
                      struct pcs_error *error)
{
    const int ranks = b->job.ranks, nodes = b->job.nodes, per_node = ranks / nodes;
    const double bus_bytes_per_s = 2.0 * (ranks - 1) / ranks * fit->line.bytes_per_s;
    const double rate = nodes > 1 ? bus_bytes_per_s / per_node : bus_bytes_per_s;
    const double hops = 2 * log2(nodes > 1 ? nodes : ranks);

    if (!(rate >= PCS_GPUS_BYTES_PER_S_MIN && rate <= PCS_GPUS_BYTES_PER_S_MAX))
        return pcs_error_set(error,
                             "%s: the times imply links of %.3g GB/s; expected 0.001 to 2000",
                             b->name, rate / 1e9);
    fit->link = (struct pcs_time){
        fmax((fit->line.latency_s - PCS_BENCHMARK_HOST_LATENCY_S) / hops, FAST_LATENCY_S), rate};
    pcs_benchmark_write_platform(b, fit->link, fit->platform);
    return 0;
}

int pcs_benchmark_fit(const struct pcs_benchmark *b, struct pcs_benchmark_fit *fit,
                      struct pcs_error *error)
{
    const uint64_t largest = b->points[b->points_n - 1].bytes;
    int first = 0;

    if (largest < MIB)
        return pcs_error_set(
            error,
            "%s: no size reaches 1 MiB, so the bandwidth is unknown; measure with "
            "all_reduce_perf -b 8 -e 1G -f 2, osu_allreduce -m 268435456 or IMB-MPI1 -msglog 28",
            b->name);
    *fit = (struct pcs_benchmark_fit){.benchmark = b,
                                      .from_bytes =
                                          largest < 4 * LARGE_BYTES ? largest / 4 : LARGE_BYTES,
                                      .ranks_max = b->job.nodes == 1 ? b->job.ranks : INT_MAX};
    while (b->points[first].bytes < fit->from_bytes)
        first++;
    pcs_benchmark_fit_line(&b->points[first], b->points_n - first, &fit->line);
    if (largest < 2 * b->points[first].bytes)
        pcs_benchmark_warn(
            fit->warnings,
            "The benchmark has only one large size, so its latency counts as lost bandwidth.\n");
    if (largest < PCS_BENCHMARK_LAST_BYTES_MIN)
        pcs_benchmark_warn(
            fit->warnings,
            "The benchmark ends at %.3g MiB, so the times of larger allreduces are extrapolated.\n",
            (double)largest / MIB);
    pcs_benchmark_warn_of_facts(b, fit->warnings);
    pcs_benchmark_warn_of_file(b, fit->warnings);
    if (b->job.nodes == 2)
        pcs_benchmark_warn(
            fit->warnings,
            "The benchmark ran on two nodes, which often reach a higher bandwidth than more "
            "nodes do.\n");
    return guess_link(b, fit, error);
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
