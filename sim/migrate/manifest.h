/*
 * The manifests of earlier releases' result folders.
 */
#ifndef PCS_MIGRATE_MANIFEST_H
#define PCS_MIGRATE_MANIFEST_H

#include "sim/base/yaml/yaml_keys.h"

/** Add the format, the machine and the hashes that @p keys lack, and remove the digests that were
 *  wrong. Blocks. */
void pcs_migrate_manifest(const char *folder, struct pcs_yaml_keys *keys);

/** Up to release 1.2.0, SimGrid's options reached only the manifest's command line. Give the
 *  @p scenario those that changed its times. @return 0, or -1 with @p error */
int pcs_migrate_launch_options(const char *folder, const struct pcs_yaml_keys *manifest,
                               struct pcs_yaml_keys *scenario, struct pcs_error *error);

#endif
