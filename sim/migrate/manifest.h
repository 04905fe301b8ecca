/*
 * Brings the manifest of an earlier release's result folder to today's keys.
 */
#ifndef PCS_MIGRATE_MANIFEST_H
#define PCS_MIGRATE_MANIFEST_H

#include "sim/base/yaml/yaml_keys.h"

/** Add the format, the machine and the hashes that @p keys lack, and remove the digests that were
 *  wrong. Blocks. @return 0, or -1 without memory */
int pcs_migrate_manifest(const char *folder, struct pcs_yaml_keys *keys);

#endif
