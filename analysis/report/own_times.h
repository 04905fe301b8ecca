/*
 * A recording does not state its workload, so its own times are the only evidence of it.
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
};

/** Fill `own` and `own_mean` of a measured recording. @return 0, or -1 when out of memory */
int pcs_own_times_measure(struct pcs_run *run);

/** @return whether two recordings may be repetitions of one workload */
bool pcs_own_times_are_same(const struct pcs_run *a, const struct pcs_run *b);

/** @return whether the own times are so similar that one recording can be the other's baseline */
bool pcs_own_times_are_comparable(const struct pcs_run *a, const struct pcs_run *b);

/** @return the difference of the mean own times, as a share of the shorter step */
double pcs_own_times_distance(const struct pcs_run *a, const struct pcs_run *b);

/** @return the table of a recording after pcs_own_times_measure(); it borrows from the run */
struct pcs_own_table pcs_own_table_of(const struct pcs_run *run);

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
