/*
 * The file of a sweep folder that tells on which cluster each run was simulated.
 *
 * After its first line, it holds the sections `platform` and `costs` as scenario.yaml has them,
 * then a line "run ID" for each run that they apply to, and so on for further clusters.
 * PCS_FIXED_DELAYS_KEY and PCS_SEED_FILES_KEY may follow the sections.
 */
#ifndef PCS_ANALYSIS_SWEEP_CLUSTERS_H
#define PCS_ANALYSIS_SWEEP_CLUSTERS_H

#include "analysis/results/run.h"

#define PCS_SWEEP_CLUSTERS "sweep-clusters"
#define PCS_SWEEP_CLUSTERS_MARK "# The platform and the costs of each run of a pcollsim sweep.\n"
#define PCS_SWEEP_CLUSTERS_RUN "run "

/** Give rows that have no stored scenario the keys of their cluster. Where the file is missing or
 *  damaged, these stay unknown. Blocks. @return 0, or -1 with @p error when out of memory */
int pcs_sweep_clusters_read(const char *folder, struct pcs_run *runs, int runs_n,
                            struct pcs_error *error);

#endif
