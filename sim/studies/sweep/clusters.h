/*
 * Stores the platform and the costs of a sweep's runs, which results.csv does not tell.
 * analysis/results/sweep_clusters.h describes the file.
 */
#ifndef PCS_SWEEP_CLUSTERS_H
#define PCS_SWEEP_CLUSTERS_H

#include "sim/studies/sweep/plan.h"

/** @return the number of a scenario's cluster in plan->clusters, or -1 when out of memory */
int pcs_plan_add_cluster(struct pcs_plan *plan, const struct pcs_scenario *scenario);

/** Write the file for the plan's finished runs, unless a file of the user has its name. */
enum pcs_status pcs_plan_write_clusters(const struct pcs_plan *plan, const char *folder,
                                        struct pcs_error *error);

#endif
