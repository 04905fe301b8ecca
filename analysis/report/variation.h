/*
 * What the seeds of a group's runs have changed, which is all that an interval over them covers.
 */
#ifndef PCS_ANALYSIS_REPORT_VARIATION_H
#define PCS_ANALYSIS_REPORT_VARIATION_H

#include "analysis/report/report.h"

/** Set the group's `has_equal_times`. It must precede its means and its speedups. */
void pcs_variation_find(const struct pcs_report *report, struct pcs_report_group *group);

/** @return whether the runs of a group differ although their delays are the same recorded ones;
 *          the runs must have been paired */
bool pcs_variation_has_fixed_delays(const struct pcs_report *report,
                                    const struct pcs_report_group *group);

/** @return whether an interval over these values, one for each run of a group, would be empty of
 *          meaning because the seeds changed nothing */
bool pcs_variation_is_absent(const struct pcs_report_group *group, const double *values, size_t n);

/** The method of such a missing interval. */
#define PCS_VARIATION_ABSENT "the seeds changed nothing: no interval"

/** Append to the method of each interval what it leaves out: fixed delays, or a single draw. */
void pcs_variation_mark_intervals(struct pcs_report *report);

#endif
