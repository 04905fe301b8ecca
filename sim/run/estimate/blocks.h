/*
 * How many blocks a scenario sends, from the schedule of its busiest rank.
 */
#ifndef PCS_RUN_ESTIMATE_BLOCKS_H
#define PCS_RUN_ESTIMATE_BLOCKS_H

#include "sim/scenario/scenario.h"

/** @param scaled  as the ranks run it. @return the blocks that one rank sends for one bucket */
double pcs_estimate_bucket_blocks(const struct pcs_scenario *scaled, int bucket);

/** @return the blocks of all ranks in a run; 0 for kinds that the engine does not run */
double pcs_estimate_blocks(const struct pcs_scenario *scenario);

#endif
