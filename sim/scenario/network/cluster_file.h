/*
 * Tells a spec file from other files that people give as their cluster.
 */
#ifndef PCS_SCENARIO_NETWORK_CLUSTER_FILE_H
#define PCS_SCENARIO_NETWORK_CLUSTER_FILE_H

/** @return whether the name ends in .yaml or .yml */
bool pcs_cluster_has_spec_extension(const char *name);

/** @return whether @p path is a readable file that was not meant as a spec: it has another
 *  extension, and no line of it begins with a key of `platform`. Blocks. */
bool pcs_cluster_is_other_file(const char *path);

#endif
