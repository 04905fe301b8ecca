/*
 * The runs that an override KEY=VALUE would not change, found from their stored scenarios.
 */
#ifndef PCS_ANALYSIS_REPORT_UNCHANGED_RUNS_H
#define PCS_ANALYSIS_REPORT_UNCHANGED_RUNS_H

#include "analysis/results/run_scenario.h"

/** Runs are compared with several values of one key at once. */
struct pcs_value_search {
    const char *key;
    const struct pcs_node *values; /**< a list, marked as for sim/scenario/inspect.h */
    bool *is_found;                /**< is set for each value that some run has */
    bool *has_value;               /**< is set for each run that has one of them */
};

/** Search the runs whose whole scenario is known. A key that does not apply has no value. The time
 *  is linear in the runs and the values, unless the key is a section or stands for other keys. */
void pcs_runs_find_unchanged(const struct pcs_run *runs, int runs_n,
                             struct pcs_value_search search);

#endif
