/*
 * Several runs together: groups of runs, means over their seeds, comparison with a baseline.
 */
#ifndef PCS_ANALYSIS_REPORT_H
#define PCS_ANALYSIS_REPORT_H

#include "analysis/measure/measure.h"

/** Runs that differ in their seed only, or that have the same kind and the same value of a key. */
struct pcs_report_group {
    int *members;               /**< numbers of runs */
    int members_n;              /**< at least 1 */
    bool is_mixed;              /**< they differ in more than the seed: no interval covers that */
    struct pcs_metrics metrics; /**< means over the runs, and speed-up against the baseline */
    char note[256];             /**< why there is no speed-up; "" when there is nothing to say */
};

struct pcs_report_options {
    bool is_partial_good; /**< take runs that have not come to their end, too */
    struct pcs_measure_options measure;
    const char *by;       /**< a key to group by, or NULL */
    const char *baseline; /**< a kind to compare with; NULL: one that waits for all, if there */
};

struct pcs_report {
    struct pcs_report_options options; /**< to be set first; the rest is 0 then */
    struct pcs_run *runs;              /**< in the order in which they were added */
    int runs_n;
    struct pcs_report_group *groups; /**< in the order of their first runs */
    int groups_n;
    struct pcs_report_group *fits; /**< runs that differ in size, with latency_alpha and _beta */
    int fits_n;
    const char **varied; /**< the keys that were swept or differ between runs, except the seed */
    int varied_n;
    const char *baseline; /**< kind that the others are compared with; NULL: none */
    char mixed[512]; /**< in what, besides the seed, runs of a group differ, for a reader; or "" */
    const char *data_warning; /**< why the runs may not be comparable, as sentences; or NULL */
};

void pcs_report_fini(struct pcs_report *report);

/** Add a result folder, or the runs of a results.csv. Blocks. @return 0, or -1 with the error
 *  filled */
int pcs_report_add(struct pcs_report *report, const char *path, struct pcs_error *error);

/** All runs are there: measure them, make groups and comparison. @return 0, or -1 with the error
 * filled */
int pcs_report_finish(struct pcs_report *report, struct pcs_error *error);

/** Write the tidy CSV: a row for each run and figure, then for each group and figure. @return 0, or
 *  -1 when writing failed (errno is set) */
int pcs_report_csv(const struct pcs_report *report, FILE *out);

/** End a CSV row with a group's values of the varied keys, except `name` and `ranks`.
 *  @param group  NULL writes the keys, for the header */
void pcs_report_put_varied(const struct pcs_report *report, const struct pcs_report_group *group,
                           FILE *out);

/** What runs have in common; "", 0 or NULL what they have not. */
struct pcs_report_common {
    const char *name, *kind;
    const uint64_t *seed;
    int ranks;
    uint64_t bytes;
};

/** @param group  NULL: all runs */
struct pcs_report_common pcs_report_common(const struct pcs_report *report,
                                           const struct pcs_report_group *group);

/** @return the run's value of a key of its scenario, "kind" standing for "collective.kind"; or NULL
 */
const char *pcs_report_key(const struct pcs_run *run, const char *key);

/** Whether scenarios say the same, of the keys that count. */
bool pcs_report_is_alike(const struct pcs_run *a, const struct pcs_run *b,
                         bool (*counts)(const char *path));

/** Add the speed-ups of all groups, if there is a baseline. @return 0, or -1 with the error filled
 */
int pcs_report_compare(struct pcs_report *report, struct pcs_error *error);

/** @return the value of a key in a group, or in all runs if @p group is NULL: "" if it is not set,
 *  NULL if the runs differ in it */
const char *pcs_report_common_value(const struct pcs_report *report,
                                    const struct pcs_report_group *group, const char *key);

/** Fill `varied`. Runs get the keys `machine` and `source` where those tell them apart.
 *  @param compares_machines  a scenario was simulated on several machines
 *  @return 0, or -1 when out of memory */
int pcs_report_find_varied(struct pcs_report *report, bool compares_machines);

/** Give data files that have moved between two runs one path. @return 0, or -1 when out of memory
 */
int pcs_report_unify_paths(struct pcs_report *report);

/** Set `data_warning`, after pcs_report_find_varied(). */
void pcs_report_check_data(struct pcs_report *report);

/** Fill `fits`. @return 0, or -1 when out of memory */
int pcs_report_fit_latency(struct pcs_report *report);

#endif
