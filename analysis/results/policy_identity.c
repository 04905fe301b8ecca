#include "analysis/results/policy_identity.h"

#include <stdio.h>
#include <string.h>

#include <sha2.h>

#include "sim/base/version/result_names.h"

/* The prefix keeps a spreadsheet from taking the digits for a number. */
void pcs_policy_identity_set_digest(struct pcs_policy_identity *identity, const char *sha256)
{
    snprintf(identity->digest, sizeof identity->digest, "sha256:%.*s", PCS_POLICY_DIGEST_DIGITS,
             sha256);
}

static int count_named_files(const struct pcs_yaml_keys *scenario)
{
    int n = 0;

    for (int i = 0; i < scenario->items_n; i++)
        n += *scenario->items[i].text == '/';
    return n;
}

/* The manifest lists the files that the scenario's keys name, then the policy's file, and then the
 * profiles of a platform. The others are hashed as pcs_data_digest() hashes bytes. */
static struct pcs_policy_identity separate(const struct pcs_manifest *manifest, int policy)
{
    struct pcs_policy_identity identity = {.digest = ""};
    char text[SHA256_DIGEST_STRING_LENGTH];
    SHA2_CTX sha;
    int n = 0;

    SHA256Init(&sha);
    for (const char *hash; *(hash = pcs_manifest_file_text(manifest, n, "sha256")); n++) {
        if (n == policy)
            pcs_policy_identity_set_digest(&identity, hash);
        else
            SHA256Update(&sha, (const uint8_t *)hash, strlen(hash));
    }
    if (*identity.digest)
        snprintf(identity.other_data, PCS_DIGEST_SIZE, "%.*s", PCS_DIGEST_SIZE - 1,
                 n > 1 ? SHA256End(&sha, text) : PCS_NO_DATA);
    return identity;
}

int pcs_policy_identity_read(const char *folder, const struct pcs_manifest *manifest,
                             struct pcs_policy_identity *identity, struct pcs_error *error)
{
    [[gnu::cleanup(pcs_yaml_keys_fini)]] struct pcs_yaml_keys scenario = {};

    *identity = (struct pcs_policy_identity){.digest = ""};
    if (!*pcs_manifest_file_text(manifest, 0, "path"))
        return 0;
    const int rc =
        pcs_yaml_keys_read(pcs_path("%s/" PCS_SCENARIO_YAML, folder).text, &scenario, error);
    if (rc == 0 && pcs_yaml_find(&scenario, PCS_POLICY_KEY))
        *identity = separate(manifest, count_named_files(&scenario));
    return rc < 0 && pcs_path_has(folder, PCS_DECISIONS_CSV) ? -1 : 0;
}
