#include "analysis/results/own_copies.h"

#include <errno.h>
#include <string.h>

#include <sha2.h>

#include "analysis/results/result_names.h"
#include "sim/base/system/stream.h"

static void add_text(SHA2_CTX *sha, const char *text)
{
    SHA256Update(sha, (const uint8_t *)text, strlen(text));
}

/** @param hash  becomes "" if the file is unreadable  @return 0, or -1 without memory */
static int hash_copy(const char *folder, const char *name, char hash[SHA256_DIGEST_STRING_LENGTH])
{
    FILE *in = pcs_text_open(pcs_result_file_path(folder, name).text);
    uint8_t block[4096];
    SHA2_CTX sha;

    *hash = '\0';
    if (!in)
        return errno == ENOMEM ? -1 : 0;
    SHA256Init(&sha);
    for (size_t n; (n = fread(block, 1, sizeof block, in)) > 0;)
        SHA256Update(&sha, block, n);
    const int rc = ferror(in) && errno == ENOMEM ? -1 : 0;
    if (!ferror(in))
        SHA256End(&sha, hash);
    fclose(in);
    return rc;
}

static bool has_name(const char *path, const char *name)
{
    const char *slash = strrchr(path, '/');

    return slash && strcmp(slash + 1, name) == 0;
}

/* The digest is composed as in pcs_data_digest(). */
int pcs_own_copies_complete(const char *folder, struct pcs_manifest *manifest)
{
    char hash[SHA256_DIGEST_STRING_LENGTH];
    bool has_lacked = false, is_known = true;
    const char *path;
    SHA2_CTX sha;

    SHA256Init(&sha);
    for (int i = 0; *(path = pcs_manifest_file_text(manifest, i, "path")); i++) {
        if (!*pcs_manifest_file_text(manifest, i, "sha256") &&
            (has_name(path, PCS_HOSTS_TXT) || has_name(path, PCS_PLATFORM_XML))) {
            const struct pcs_file_path key = pcs_path("data_files[%d].sha256", i);
            if (hash_copy(folder, strrchr(path, '/') + 1, hash) < 0 ||
                pcs_yaml_keys_set(&manifest->keys, key.text, hash) < 0)
                return -1;
            has_lacked = true;
            is_known &= *hash != '\0';
        }
        const char *listed = pcs_manifest_file_text(manifest, i, "sha256");
        add_text(&sha, *listed ? listed : "unreadable");
    }
    if (!has_lacked)
        return 0;
    manifest->data = manifest->values = manifest->content_id = NULL;
    SHA256End(&sha, hash)[PCS_DIGEST_SIZE - 1] = '\0';
    if (pcs_yaml_keys_set(&manifest->keys, "data", hash) < 0)
        return -1;
    manifest->data = is_known ? pcs_yaml_text(&manifest->keys, "data", NULL) : NULL;
    return 0;
}

int pcs_own_copies_placement(const char *folder, char digest[PCS_DIGEST_SIZE])
{
    char hash[SHA256_DIGEST_STRING_LENGTH];
    const int rc = hash_copy(folder, PCS_HOSTS_TXT, hash);

    snprintf(digest, PCS_DIGEST_SIZE, "%.*s", PCS_DIGEST_SIZE - 1, hash);
    return rc;
}
