/*
 * How the messages of a job use the links of the model `gpus`.
 */
#ifndef PCS_SCENARIO_NETWORK_GPU_TRAFFIC_H
#define PCS_SCENARIO_NETWORK_GPU_TRAFFIC_H

#include "sim/scenario/scenario.h"

/** Set `platform.partitions` of a scenario that has passed its checks. Blocks.
 *  @return 0, or -1 with @p error */
int pcs_gpu_traffic_find(struct pcs_scenario *scenario, struct pcs_error *error);

/** Blocks. @return whether the job runs the schedule `ring` on several nodes with several GPUs */
bool pcs_gpu_traffic_is_single_ring(const struct pcs_scenario *scenario);

#endif
