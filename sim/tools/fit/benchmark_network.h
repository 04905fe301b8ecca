/*
 * Finds the links with which simulated allreduces take the times of a benchmark.
 *
 * No single pair of a latency and a rate does that for all jobs. The real library changes its
 * algorithm with the size, and the simulated schedule changes with the size and with the number of
 * nodes. Links are therefore fitted for one number of ranks and for the sizes that are sent.
 */
#ifndef PCS_TOOLS_FIT_BENCHMARK_NETWORK_H
#define PCS_TOOLS_FIT_BENCHMARK_NETWORK_H

#include "platforms/benchmark/benchmark.h"
#include "sim/scenario/scenario.h"

/** A simulation that misses a measured time by more than this share gets a warning. */
#define PCS_BENCHMARK_MISS_MAX 0.10

#define PCS_LINK_GOAL_SIZES_MAX 8

/** The allreduces whose total time the links must reproduce. */
struct pcs_link_goal {
    int ranks;
    double latency_s; /**< the part of each time that is attributed to latency */
    struct pcs_link_goal_size {
        uint64_t bytes;
        int count;
        double seconds;
    } sizes[PCS_LINK_GOAL_SIZES_MAX]; /**< by increasing size */
    int sizes_n;
};

struct pcs_fitted_links {
    char platform[PCS_BENCHMARK_PLATFORM_SIZE];  /**< the value of the key `platform`, as YAML */
    struct pcs_times inside, between;            /**< as that text gives them */
    double simulated_s[PCS_LINK_GOAL_SIZES_MAX]; /**< for each size of the goal */
};

/** @return whether a job of so many ranks uses the links that the benchmark has measured */
bool pcs_benchmark_covers(const struct pcs_benchmark_fit *fit, int64_t ranks);

/** Complete a goal of such ranks, whose sizes and counts are set, with the benchmark's times. */
void pcs_link_goal_set_times(struct pcs_link_goal *goal, const struct pcs_benchmark_fit *fit);

/** Fit links to a goal, as closely as the model allows. Blocks. @return 0, or -1 with @p error */
int pcs_benchmark_fit_links(const struct pcs_benchmark_fit *fit, const struct pcs_link_goal *goal,
                            struct pcs_fitted_links *links, struct pcs_error *error);

/** One allreduce of a benchmark. */
struct pcs_benchmark_allreduce {
    const char *platform;
    int ranks;
    uint64_t bytes;
    const char *const *settings; /**< further keys of the scenario, as "key=value" */
    int settings_n;
};

/** Simulate it. Blocks. @return its seconds, or NAN with @p error */
double pcs_benchmark_simulate(const struct pcs_benchmark_allreduce *allreduce,
                              struct pcs_error *error);

#endif
