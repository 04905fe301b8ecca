/*
 * The data digest of a run covers the file of its policy. This separates the two again, so that the
 * run can be compared with one that has no policy, and recognised when the file is gone.
 */
#ifndef PCS_ANALYSIS_POLICY_IDENTITY_H
#define PCS_ANALYSIS_POLICY_IDENTITY_H

#include "sim/base/version/stored_format.h"
#include "sim/scenario/manifest.h"

#define PCS_POLICY_KEY "collective.policy"
#define PCS_NO_POLICY "none"
/** A column of results.csv and a key in reports. No scenario has it. */
#define PCS_POLICY_DIGEST_KEY "collective.policy_digest"
#define PCS_POLICY_DIGEST_DIGITS 12

/** All texts are empty for a run without a policy. */
struct pcs_policy_identity {
    char digest[sizeof "sha256:" + PCS_POLICY_DIGEST_DIGITS]; /**< of the policy's file */
    char other_data[PCS_DIGEST_SIZE]; /**< the digest of the bytes of the other data files */
    char other_id[PCS_DIGEST_SIZE];   /**< the content id without the policy's file, if known */
};

void pcs_policy_identity_set_digest(struct pcs_policy_identity *identity, const char *sha256);

/** Derive the identity from the manifest and the scenario of a result folder. Blocks.
 *  @return 0, or -1 with @p error if the run has decisions, but its scenario cannot be read */
int pcs_policy_identity_read(const char *folder, const struct pcs_manifest *manifest,
                             struct pcs_policy_identity *identity, struct pcs_error *error);

#endif
