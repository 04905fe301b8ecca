/*
 * pcollsim platform --check: published measurements beside simulated ones.
 */
#ifndef PCS_CLI_PLATFORM_CHECK_H
#define PCS_CLI_PLATFORM_CHECK_H

#include "sim/scenario/scenario.h"

/**
 * Simulate what was published of a network in platforms/published/measurements.csv, and print both.
 * Blocks, for seconds.
 *
 * @param scenario  its platform, and the ranks that measurements may have at most
 * @param name      that the user has given: measurements of it count, and those of its class of
 * link
 * @return an exit code, after a message if it is not 0
 */
int pcs_platform_check_run(const struct pcs_scenario *scenario, const char *name);

#endif
