/*
 * A network model of the user's own cluster, from the output of nccl-tests' all_reduce_perf or of
 * osu_allreduce. docs/networks.md describes the fit and its limits.
 */
#ifndef PCS_PLATFORMS_BENCHMARK_H
#define PCS_PLATFORMS_BENCHMARK_H

#include <stdint.h>
#include <stdio.h>

#include "sim/text/error.h"

/** The value of platform.ring_nodes in a fitted network. */
#define PCS_BENCHMARK_RING_NODES 2

#define PCS_BENCHMARK_SIZES_MAX 1024

/** What --benchmark-ranks and --benchmark-nodes say about the measured job; 0 if not given. */
struct pcs_benchmark_job {
    int ranks, nodes;
};

struct pcs_benchmark {
    const char *name; /**< of the file; borrowed */
    const char *tool;
    struct pcs_benchmark_job job;
    struct pcs_benchmark_point {
        uint64_t bytes;
        double seconds; /**< the mean over all rows of this size */
        int rows;
    } points[PCS_BENCHMARK_SIZES_MAX]; /**< by increasing size */
    int points_n;
    int incomplete_rows; /**< rows that were cut off or interrupted by other output */
};

/** The line seconds = latency_s + bytes / bytes_per_s, and a platform that reproduces it. */
struct pcs_benchmark_fit {
    double latency_s, bytes_per_s;
    uint64_t from_bytes; /**< the smallest size that entered the fit */
    int ranks_max;       /**< the largest job that the platform may be used for */
    char platform[256];  /**< the value of a scenario's key `platform`, as YAML */
    char warnings[1024]; /**< sentences that belong in an answer, one per line; or "" */
};

/** @return whether @p path is a file that looks like benchmark output. Blocks. */
bool pcs_benchmark_is_file(const char *path);

/** Read benchmark output from a stream. Blocks. @return 0, or -1 with @p error */
int pcs_benchmark_read(FILE *in, const char *name, struct pcs_benchmark_job job,
                       struct pcs_benchmark *benchmark, struct pcs_error *error);

/** Fit a platform to what was read. @return 0, or -1 with @p error */
int pcs_benchmark_fit(const struct pcs_benchmark *benchmark, struct pcs_benchmark_fit *fit,
                      struct pcs_error *error);

/** Read a file and fit it. Blocks. @return 0, or -1 with @p error */
int pcs_benchmark_load(const char *path, struct pcs_benchmark_job job,
                       struct pcs_benchmark *benchmark, struct pcs_benchmark_fit *fit,
                       struct pcs_error *error);

/** Refuse a job of @p gpus that needs links which were not measured. @return 0, or -1 */
int pcs_benchmark_check_size(const struct pcs_benchmark_fit *fit, int64_t gpus,
                             struct pcs_error *error);

#endif
