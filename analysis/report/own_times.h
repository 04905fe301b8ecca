/*
 * A recording does not state its workload, so the evidence of it is its own times, and the digest
 * of its delays if it has any.
 */
#ifndef PCS_ANALYSIS_REPORT_OWN_TIMES_H
#define PCS_ANALYSIS_REPORT_OWN_TIMES_H

#include "analysis/results/run_recording.h"

/** The own times of a run, call by call. */
struct pcs_own_table {
    struct pcs_own_times *calls;
    size_t calls_n;
    double step_s; /**< of the whole job; differences are judged as shares of it */
    const char *name;
    struct pcs_work_origin origin;
};

/** Fill `own` and `own_mean` of a measured recording. */
void pcs_own_times_measure(struct pcs_run *run);

/** @return whether two recordings may be repetitions of one workload */
bool pcs_own_times_are_same(const struct pcs_run *a, const struct pcs_run *b);

/** @return whether the workloads are so similar that the two recordings can be a pair */
bool pcs_own_times_are_comparable(const struct pcs_run *run, const struct pcs_run *baseline);

/** @return whether both runs are recordings that replay the same table of delays */
bool pcs_own_times_share_delays(const struct pcs_run *a, const struct pcs_run *b);

/** Add one of @p n pairs to the signs, if both runs are recordings. The signs borrow from them. */
void pcs_own_times_add_signs(struct pcs_recording_signs *signs, const struct pcs_run *run,
                             const struct pcs_run *baseline, int n);

/** @return the difference of the mean own times, as a share of the shorter step */
double pcs_own_times_distance(const struct pcs_run *a, const struct pcs_run *b);

/** @return the table of a recording after pcs_own_times_measure(); it borrows from the run */
struct pcs_own_table pcs_own_table_of(const struct pcs_run *run);

/**
 * @param out  receives a sentence on the excess if the result is true; may be NULL
 * @return whether a run has the delays of its baseline, but noticeably longer own times
 */
bool pcs_own_table_has_other_calls(struct pcs_own_table run, struct pcs_own_table baseline,
                                   struct pcs_string *out);

/**
 * The whole test of equal work, as a report applies it when it pairs two recordings and then weighs
 * the pair's caveats.
 *
 * @param out  receives sentences on the difference, unless the result is PCS_CAVEAT_SILENT
 * @return PCS_CAVEAT_VOIDING if no gain over the baseline may be claimed
 */
enum pcs_caveat_weight pcs_own_table_weigh(struct pcs_own_table run, struct pcs_own_table baseline,
                                           struct pcs_string *out);

#endif
