/*
 * The metrics of one stored run. docs/reference/metrics.md defines them.
 */
#ifndef PCS_ANALYSIS_MEASURE_MEASURE_H
#define PCS_ANALYSIS_MEASURE_MEASURE_H

#include "analysis/results/run.h"

/** How the number of warm-up steps is chosen. */
enum pcs_warmup_rule { PCS_WARMUP_OF_RUN, PCS_WARMUP_GIVEN, PCS_WARMUP_MSER5 };

struct pcs_measure_options {
    enum pcs_warmup_rule warmup_rule;
    uint32_t warmup;      /**< for PCS_WARMUP_GIVEN */
    bool has_all_metrics; /**< false: only the columns of summary.csv */
    bool has_parts;       /**< also by rank, step and round */
    /** The traces do not tell what a compute limit dropped. This finds `compute_dropped` for the
     *  run's new warm-up, given the stored figure, or returns NAN. It may be NULL. */
    double (*find_dropped)(const struct pcs_run *run);
};

/**
 * Compute the metrics of a run, and check that its traces agree with its summary.csv. If the run
 * has a steps.csv, its warm-up and its summary's figures become those that the options ask for.
 *
 * @return 0, or -1 with the error filled
 */
int pcs_run_measure(struct pcs_run *run, const struct pcs_measure_options *options,
                    struct pcs_error *error);

#endif
