#include "sim/scenario/manifest.h"

#include <stdio.h>
#include <string.h>

#include <sha2.h>

#include "sim/base/version/result_names.h"
#include "sim/base/version/stored_format.h"
#include "sim/migrate/manifest.h"

enum pcs_status pcs_manifest_read(const char *folder, struct pcs_manifest *manifest,
                                  struct pcs_error *error)
{
    const struct pcs_file_path path = pcs_path("%s/" PCS_MANIFEST_YAML, folder);
    struct pcs_yaml_keys keys;
    const bool is_read = pcs_yaml_keys_read(path.text, &keys, error) == 0;
    uint64_t format = 0;

    pcs_migrate_manifest(folder, &keys);
    const bool is_number = pcs_yaml_count(&keys, "format", 0, INT_MAX, &format, error) == 0;
    *manifest = (struct pcs_manifest){
        .keys = keys,
        .run_id = pcs_yaml_text(&keys, "run_id", ""),
        .program = pcs_yaml_text(&keys, "program", ""),
        .machine = pcs_yaml_text(&keys, "machine", ""),
        .data = pcs_yaml_text(&keys, "data", NULL),
        .values = pcs_yaml_text(&keys, "data_values", NULL),
        .content_id = pcs_yaml_text(&keys, "content_id", NULL),
        .format = (int)format,
        .is_ours = pcs_yaml_find(&keys, "run_id") && pcs_yaml_find(&keys, "program") &&
                   pcs_yaml_find(&keys, "simgrid"),
        .is_finished = strcmp(pcs_yaml_text(&keys, "finished", ""), "true") == 0};
    if (!is_number || pcs_path_check_length(folder, PCS_RESULT_NAME_BYTES, error) < 0)
        return PCS_BAD_INPUT;
    return is_read ? pcs_stored_format_check(path.text, manifest->format, error) : PCS_FAILED;
}

void pcs_manifest_fini(struct pcs_manifest *manifest)
{
    pcs_yaml_keys_fini(&manifest->keys);
}

const char *pcs_manifest_file_text(const struct pcs_manifest *manifest, int file, const char *name)
{
    char key[64];

    snprintf(key, sizeof key, "data_files[%d].%s", file, name);
    return pcs_yaml_text(&manifest->keys, key, "");
}

struct pcs_manifest_file pcs_manifest_find_file(const struct pcs_manifest *manifest,
                                                const char *path)
{
    for (int i = 0; *pcs_manifest_file_text(manifest, i, "path"); i++) {
        if (strcmp(pcs_manifest_file_text(manifest, i, "path"), path) == 0)
            return (struct pcs_manifest_file){pcs_manifest_file_text(manifest, i, "relative"),
                                              pcs_manifest_file_text(manifest, i, "sha256")};
    }
    return (struct pcs_manifest_file){.relative = NULL};
}

bool pcs_manifest_has_hash(const struct pcs_manifest *manifest, const char *sha256)
{
    for (int i = 0; *pcs_manifest_file_text(manifest, i, "path"); i++) {
        if (strcmp(pcs_manifest_file_text(manifest, i, "sha256"), sha256) == 0)
            return true;
    }
    return false;
}

bool pcs_manifest_has_contents(const struct pcs_manifest *manifest, const char *path)
{
    char hash[SHA256_DIGEST_STRING_LENGTH];

    return SHA256File(path, hash) && pcs_manifest_has_hash(manifest, hash);
}
