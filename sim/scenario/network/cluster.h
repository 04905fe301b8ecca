/*
 * Clusters: files with keys of `platform:`, which a scenario names and then changes as it likes.
 */
#ifndef PCS_SCENARIO_NETWORK_CLUSTER_H
#define PCS_SCENARIO_NETWORK_CLUSTER_H

#include "sim/base/text/yaml.h"
#include "sim/scenario/scenario.h"

/**
 * If the scenario below @p root has a `platform.preset`, add the keys of that file to its
 * `platform:` wherever it does not have them itself. Blocks.
 *
 * @param scenario  receives `preset`, `has_named_preset` and `preset_name`
 * @return 0, or -1 with @p error
 */
int pcs_cluster_merge(struct pcs_document *document, struct pcs_node *root,
                      struct pcs_scenario *scenario, struct pcs_error *error);

/** Read the numbers and words of a named preset. Blocks. @return 0, or -1 if it cannot be read */
int pcs_cluster_read_preset(const char *name, struct pcs_platform_spec *values);

#endif
