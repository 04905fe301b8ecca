#include "sim/run/store/identity.h"

#include <sha2.h>

#include "sim/base/text/allocate.h"

/* In a printed scenario, the texts in double quotes that begin with a slash are the paths. */
#define PATH_START ": \"/"

static void hash_text(SHA2_CTX *sha, const char *text, size_t length)
{
    SHA256Update(sha, (const uint8_t *)text, length);
}

static void hash_scenario(const struct pcs_scenario *scenario, const char *values,
                          char id[PCS_RUN_ID_LENGTH + 1])
{
    [[gnu::cleanup(pcs_free)]] char *text = pcs_scenario_text(scenario);
    char digest[SHA256_DIGEST_STRING_LENGTH];
    const char *rest = text;
    SHA2_CTX sha;

    SHA256Init(&sha);
    for (const char *path; (path = strstr(rest, PATH_START));) {
        path = strchr(path, '/');
        hash_text(&sha, rest, (size_t)(path - rest));
        hash_text(&sha, values, strlen(values));
        for (rest = path; *rest != '"';)
            rest += *rest == '\\' ? 2 : 1;
    }
    hash_text(&sha, rest, strlen(rest));
    if (scenario->policy_file) /* No key names this file. */
        hash_text(&sha, values, strlen(values));
    snprintf(id, PCS_RUN_ID_LENGTH + 1, "%.*s", PCS_RUN_ID_LENGTH, SHA256End(&sha, digest));
}

void pcs_content_id(const struct pcs_scenario *scenario, const struct pcs_data_digest *data,
                    char id[PCS_RUN_ID_LENGTH + 1])
{
    *id = '\0';
    if (pcs_data_has_files(data))
        hash_scenario(scenario, data->values, id);
}

void pcs_policy_identify(const struct pcs_scenario *scenario, struct pcs_policy_identity *identity)
{
    *identity = (struct pcs_policy_identity){.digest = ""};
    if (!scenario->collective.policy)
        return;
    if (scenario->policy_file)
        pcs_policy_identity_set_digest(identity,
                                       pcs_data_file_hash(scenario, scenario->policy_file).text);
    struct pcs_scenario without_file = *scenario;
    without_file.policy_file = NULL;
    const struct pcs_data_digest data = pcs_data_digest(&without_file);
    memcpy(identity->other_data, data.bytes, sizeof identity->other_data);
    pcs_content_id(&without_file, &data, identity->other_id);
}
