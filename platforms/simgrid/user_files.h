/*
 * The user's own platform and host file.
 *
 * SimGrid ends a run on most mistakes in them, with a message of its own. What is looked at before
 * are numbers with which it would crash, or simulate another network without a word.
 */
#ifndef PCS_PLATFORMS_SIMGRID_USER_FILES_H
#define PCS_PLATFORMS_SIMGRID_USER_FILES_H

#include "platforms/platform.h"

/**
 * Check the files of a PCS_PLATFORM_FILE spec: there is a host for each rank, bandwidths are above
 * 0, latencies and speeds not below, and tables of SMPI are ones that it can read. Blocks.
 *
 * @return 0, or -1 with @p error
 */
int pcs_user_files_check(const struct pcs_platform_spec *spec, int ranks, struct pcs_error *error);

/** SimGrid has refused the files: put the place that its message is about in front of that. */
void pcs_user_files_add_place(const struct pcs_platform_spec *spec, struct pcs_error *error);

#endif
