/*
 * The hash of a policy, which covers its own file and the files that belong to it.
 */
#ifndef PCS_SCENARIO_POLICY_DIGEST_H
#define PCS_SCENARIO_POLICY_DIGEST_H

/**
 * Hash a policy's file and, if it is a script, the Python modules and packages that it names in
 * lines with `import`, the scripts that it names, and the files of settings that it names in
 * quotes. These are looked for beside the script and in PYTHONPATH, and are searched in turn.
 * Blocks.
 *
 * @return the SHA-256 of the file itself if there are no others, to free(); NULL on failure
 */
char *pcs_policy_sha256(const char *path);

#endif
