/*
 * A recording of libpcoll or pcoll_torch as a run. docs/reference/recordings.md describes the
 * method.
 */
#ifndef PCS_ANALYSIS_RESULTS_RUN_RECORDING_H
#define PCS_ANALYSIS_RESULTS_RUN_RECORDING_H

#include "analysis/results/run.h"
#include "sim/kinds/rules/rule.h"
#include "workloads/import/import.h"

/** The ranks' own times in one of their calls. */
struct pcs_own_times {
    double mean_s, slowest_s;
};

/** What a recorded run has besides its steps. */
struct pcs_run_recording {
    bool is_mpi; /**< libpcoll wrote it */
    struct pcs_work_origin origin;
    bool has_rests;
    bool has_rule; /**< this release knows the rule, which is then in `rule` */
    struct pcs_rule rule;
    char platform_digest[PCS_DIGEST_SIZE]; /**< "" for a real run */
    char launch[32];                       /**< of the program; "" if it is unknown */
    char opening[64];                      /**< identifies the vectors that were open together */
    int loops_n;                           /**< that used these vectors; 0 for a lone vector */
    struct pcs_string remarks[PCS_REMARKS];

    /* A report fills the rest: see analysis/report/own_times.h. */
    struct pcs_own_times *own; /**< for each measured call that all ranks have made */
    size_t own_n;
    struct pcs_own_times own_mean;
    const struct pcs_run *first_alike; /**< the first run with the same own times */
};

/**
 * Load the recording in the directory `run->path`, with the other vectors of its job. The path
 * becomes that of the leading vector.
 *
 * @param launches  may be NULL
 * @return 0, or -1 with the error filled
 */
int pcs_run_load_recording(struct pcs_run *run, struct pcs_launch_index *launches,
                           struct pcs_error *error);

/** @param run  may be NULL, or no recording */
static inline bool pcs_run_has_remark(const struct pcs_run *run, enum pcs_program_remark remark)
{
    return run && run->recording && run->recording->remarks[remark].length > 0;
}

void pcs_run_recording_destroy(struct pcs_run_recording *recording);

/** @return the caveats of a measured recording that need no baseline */
pcs_caveat_set pcs_run_recording_caveats(const struct pcs_run *run);

#endif
