/*
 * The manifest of a result folder, as any release wrote it.
 *
 * docs/reference/result-folder.md lists the keys, apart from three. `stated` is a YAML mapping of
 * the keys that the author gave, in which `~` refers to scenario.yaml. `fixed_delays` is true if
 * all times come from files and are the same for every seed, and `seed_files` if the seed chose a
 * data file. Each is omitted if it is unknown or false.
 */
#ifndef PCS_SCENARIO_MANIFEST_H
#define PCS_SCENARIO_MANIFEST_H

#include "sim/base/version/stored_format.h"
#include "sim/base/yaml/yaml_keys.h"

struct pcs_manifest {
    struct pcs_yaml_keys keys;    /**< owns the texts */
    const char *run_id, *program; /**< "" if they are missing */
    const char *machine;
    const char *data; /**< the digest of the data files' bytes; NULL if it was not recorded */
    const char *values, *content_id; /**< NULL without data files, or if they are unknown */
    int format;
    bool is_ours; /**< pcollsim wrote it, and not another program */
    bool is_finished;
};

/**
 * Read the manifest of @p folder. Blocks.
 *
 * @param manifest  is valid whatever the result, and must be released
 * @return PCS_OK; PCS_FAILED if it is missing or damaged, as after an interrupted run;
 *         PCS_BAD_INPUT if the folder must not be read, because its format is unknown or its path
 *         is too long
 */
enum pcs_status pcs_manifest_read(const char *folder, struct pcs_manifest *manifest,
                                  struct pcs_error *error);
void pcs_manifest_fini(struct pcs_manifest *manifest);

/** @return the entry @p name of the data file with this number; "" behind the last one */
const char *pcs_manifest_file_text(const struct pcs_manifest *manifest, int file, const char *name);

/** A data file as it was when the run was stored. */
struct pcs_manifest_file {
    const char *relative; /**< its path from the result folder; NULL if it is not listed */
    const char *sha256;
};

struct pcs_manifest_file pcs_manifest_find_file(const struct pcs_manifest *manifest,
                                                const char *path);

/** @return whether one of the listed data files had this SHA-256 */
bool pcs_manifest_has_hash(const struct pcs_manifest *manifest, const char *sha256);

/** @return whether one of them had the bytes that the file @p path has now. Blocks. */
bool pcs_manifest_has_contents(const struct pcs_manifest *manifest, const char *path);

#endif
