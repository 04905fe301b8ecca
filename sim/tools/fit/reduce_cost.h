/*
 * Fits costs.reduce to an allreduce benchmark of a CPU cluster, at the size that a job sends.
 *
 * The benchmark is simulated on one switch, with the default schedule and costs. The fit therefore
 * cannot cancel a taper, a placement or a schedule that the job is meant to study.
 */
#ifndef PCS_TOOLS_FIT_REDUCE_COST_H
#define PCS_TOOLS_FIT_REDUCE_COST_H

#include "platforms/benchmark/benchmark.h"
#include "sim/scenario/scenario.h"

struct pcs_reduce_fit {
    uint64_t bucket_bytes; /**< the mean of the job */
    uint64_t bytes;        /**< the nearest size that the benchmark covers */
    double measured_s, simulated_s;
    double s_per_byte; /**< 0 if even free sums are too slow */
    /** The cost over the default, at the nearest size whose time is mostly not latency; or 0. */
    double slowdown;
    struct pcs_costs defaults;
};

/** The job supplies only its links, its nodes and the size of its buckets. Blocks. */
enum pcs_status pcs_reduce_cost_fit(const struct pcs_scenario *job,
                                    const struct pcs_benchmark *benchmark,
                                    struct pcs_reduce_fit *fit, struct pcs_error *error);

#endif
