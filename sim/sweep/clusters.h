/*
 * Stores the scenarios of a sweep's runs, which results.csv does not tell.
 * analysis/results/sweep_clusters.h describes the file.
 */
#ifndef PCS_SWEEP_CLUSTERS_H
#define PCS_SWEEP_CLUSTERS_H

#include "sim/sweep/plan.h"

/** @param text  from pcs_scenario_text()
 *  @return the number of a scenario's setting in plan->clusters */
int pcs_plan_add_cluster(struct pcs_plan *plan, const char *text, bool has_fixed_delays,
                         bool has_seed_files);

/** @return the length of such a text without the keys that follow its scenario */
size_t pcs_cluster_scenario_length(const char *text);

/** Print the text of the file, as a pcs_print_function. */
int pcs_plan_print_clusters(const void *plan, FILE *out);

/** Write the file, unless a file of the user has its name. */
enum pcs_status pcs_plan_write_clusters(const struct pcs_plan *plan, const char *folder,
                                        struct pcs_error *error);

#endif
