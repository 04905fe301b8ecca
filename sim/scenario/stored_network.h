/*
 * A result folder can hold copies of the platform file and the host file that its scenario names.
 * They are never read in place of the named files, so messages offer them.
 */
#ifndef PCS_SCENARIO_STORED_NETWORK_H
#define PCS_SCENARIO_STORED_NETWORK_H

#include "analysis/results/manifest.h"
#include "sim/base/text/growing_string.h"

/**
 * If @p message names a file of the network that has changed or is gone, and the folder's copies
 * restore that network, append the command that runs on them. Blocks.
 *
 * @param root  the unedited scenario.yaml beside the manifest
 */
void pcs_stored_network_offer(struct pcs_manifest *manifest, const struct pcs_node *root,
                              struct pcs_string *message);

#endif
