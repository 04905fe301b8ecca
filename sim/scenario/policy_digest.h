/*
 * The hash of a policy. What else its answers depend on is left to sim/sweep/policy_check.h.
 */
#ifndef PCS_SCENARIO_POLICY_DIGEST_H
#define PCS_SCENARIO_POLICY_DIGEST_H

/**
 * Hash a policy's file and the Python modules that it imports, directly or not, from its own folder
 * or from a directory in PYTHONPATH that holds no installed packages. Blocks.
 *
 * @return the SHA-256 of the file itself if there are no others, to free(); NULL on failure
 */
char *pcs_policy_sha256(const char *path);

#endif
