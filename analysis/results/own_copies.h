/*
 * Under plain smpirun, a stored scenario can name the hosts.txt or platform.xml of its own folder.
 * Up to release 1.5.0, these files were hashed before they existed, so the digests in such
 * manifests are the same for all placements.
 */
#ifndef PCS_ANALYSIS_RESULTS_OWN_COPIES_H
#define PCS_ANALYSIS_RESULTS_OWN_COPIES_H

#include "analysis/results/manifest.h"
#include "sim/base/version/stored_format.h"

/**
 * Hash the copies whose hashes the manifest lacks, and correct its digest of the files' bytes. The
 * digest of their values becomes unknown, and so do both digests if a copy is gone. Blocks.
 *
 * @return 0, or -1 without memory
 */
int pcs_own_copies_complete(const char *folder, struct pcs_manifest *manifest);

/** Write a digest of the hosts on which the folder's run took place, or "" if it has no hosts.txt.
 *  Blocks. @return 0, or -1 without memory */
int pcs_own_copies_placement(const char *folder, char digest[PCS_DIGEST_SIZE]);

#endif
