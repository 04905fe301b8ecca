/*
 * A baseline can inherit the method under test, such as the period of local SGD. It is then
 * altered, and otherwise plain. The results decide that where they can, because a limit may drop
 * nothing, and a copied table lacks its fixed keys.
 */
#ifndef PCS_ANALYSIS_REPORT_ALTERATIONS_H
#define PCS_ANALYSIS_REPORT_ALTERATIONS_H

#include "analysis/report/report.h"

#define PCS_EVERY_KEY "collective.every"
#define PCS_SPARSE_KEY "collective.sparse"
#define PCS_LIMIT_KEY "workload.compute_limit"

struct pcs_alterations {
    const char *keys[3];
    int n;
};

/** @return the keys that alter a simulated group of sync, mpi or dense; other groups have none */
struct pcs_alterations pcs_group_alterations(const struct pcs_report *report,
                                             const struct pcs_report_group *group);

/** @return an altered reference of which the verdict speaks, or NULL */
const struct pcs_report_group *pcs_report_altered_reference(const struct pcs_report *report);

/** @return whether a run's kind is nothing but an altered sync */
bool pcs_run_is_altered_by_kind(const struct pcs_run *run);

/** @return a run's value of collective.sparse, or "" for none */
const char *pcs_report_sparse(const struct pcs_report *report, int run);

#endif
