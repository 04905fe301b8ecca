#include "sim/migrate/manifest.h"

#include <stdlib.h>
#include <string.h>

#include <sha2.h>

#include "platforms/simgrid/simgrid_options.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/smpi_line.h"
#include "sim/base/version/releases.h"
#include "sim/base/version/result_names.h"
#include "sim/base/version/stored_format.h"

constexpr int FIRST_WITH_OPTIONS_KEY = 10300;

/* Formats 0 and 1 have no number, and format 0 knew only SMPI. */
static void add_format(struct pcs_yaml_keys *keys)
{
    const bool has_machine = pcs_yaml_find(keys, "machine");

    if (!pcs_yaml_find(keys, "format"))
        pcs_yaml_keys_add(keys, "format", has_machine ? "1" : "0");
    if (!has_machine)
        pcs_yaml_keys_add(keys, "machine", "smpi");
}

static bool is_own_copy(const char *name)
{
    return name &&
           (strcmp(name, "/" PCS_HOSTS_TXT) == 0 || strcmp(name, "/" PCS_PLATFORM_XML) == 0);
}

/*
 * Under plain smpirun, a stored scenario can name the hosts.txt or platform.xml of its own folder.
 * Releases up to 1.5.0 hashed these files before they existed, so their digests are the same for
 * all placements. The digest of the bytes is composed again as in pcs_data_digest(). That of the
 * values becomes unknown, and so do both if a copy is gone.
 */
static void hash_own_copies(const char *folder, struct pcs_yaml_keys *keys)
{
    char hash[SHA256_DIGEST_STRING_LENGTH];
    bool has_lacked = false, is_known = true;
    const char *path;
    SHA2_CTX sha;

    SHA256Init(&sha);
    for (int i = 0; (path = pcs_yaml_text(keys, pcs_path("data_files[%d].path", i).text, NULL));
         i++) {
        const struct pcs_file_path key = pcs_path("data_files[%d].sha256", i);
        const char *name = strrchr(path, '/');
        if (!*pcs_yaml_text(keys, key.text, "") && is_own_copy(name)) {
            pcs_result_file_hash(folder, name + 1, hash);
            pcs_yaml_keys_set(keys, key.text, hash);
            has_lacked = true;
            is_known &= *hash != '\0';
        }
        const char *listed = pcs_yaml_text(keys, key.text, "");
        listed = *listed ? listed : "unreadable";
        SHA256Update(&sha, (const uint8_t *)listed, strlen(listed));
    }
    if (!has_lacked)
        return;
    pcs_yaml_keys_remove(keys, "data");
    pcs_yaml_keys_remove(keys, "data_values");
    pcs_yaml_keys_remove(keys, "content_id");
    SHA256End(&sha, hash)[PCS_DIGEST_SIZE - 1] = '\0';
    if (is_known)
        pcs_yaml_keys_add(keys, "data", hash);
}

void pcs_migrate_manifest(const char *folder, struct pcs_yaml_keys *keys)
{
    add_format(keys);
    if (pcs_yaml_find(keys, "platform_file"))
        hash_own_copies(folder, keys);
}

/* A manifest has blanks between the words. */
static void add_options_of(const char *text, struct pcs_words *options)
{
    [[gnu::cleanup(pcs_free)]] char *words = pcs_text_copy(text);

    for (char *blank = words; (blank = strchr(blank, ' '));)
        *blank++ = '\0';
    char *given = pcs_or_exit(pcs_smpi_line_parse(words, strlen(text) + 1).options);
    pcs_simgrid_options_add(options, given);
    free(given);
}

/* A platform file can be large, so it is read only if some option may repeat its settings. */
static int add_effective(const char *folder, const struct pcs_words *options,
                         struct pcs_words *config, struct pcs_yaml_keys *scenario,
                         struct pcs_error *error)
{
    char *text = pcs_simgrid_options_join_stored(options, config);
    int rc = 0;

    if (*text && pcs_path_has(folder, PCS_PLATFORM_XML)) {
        rc = pcs_simgrid_options_read(pcs_path("%s/" PCS_PLATFORM_XML, folder).text, config, error);
        free(text);
        text = pcs_simgrid_options_join_stored(options, config);
    }
    if (rc == 0 && *text)
        pcs_yaml_keys_add(scenario, PCS_SIMGRID_OPTIONS_KEY, text);
    free(text);
    return rc;
}

int pcs_migrate_launch_options(const char *folder, const struct pcs_yaml_keys *manifest,
                               struct pcs_yaml_keys *scenario, struct pcs_error *error)
{
    [[gnu::cleanup(pcs_words_fini)]] struct pcs_words options = {};
    [[gnu::cleanup(pcs_words_fini)]] struct pcs_words config = {};

    if (pcs_yaml_find(scenario, PCS_SIMGRID_OPTIONS_KEY))
        return 0;
    /* Later releases state the full update unless it is their default, which the line repeats. */
    if (pcs_release_of(pcs_yaml_text(manifest, "program", "")) >= FIRST_WITH_OPTIONS_KEY)
        pcs_words_add(&config, PCS_SIMGRID_FULL_UPDATE);
    add_options_of(pcs_yaml_text(manifest, "smpirun", ""), &options);
    return add_effective(folder, &options, &config, scenario, error);
}
