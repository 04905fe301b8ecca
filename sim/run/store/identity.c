#include "sim/run/store/identity.h"

#include <stdlib.h>

#include <sha2.h>

/* In a printed scenario, the texts in double quotes that begin with a slash are the paths. */
#define PATH_START ": \"/"

/** Hashes a replacement for a printed path. @return the part of the text that it has not replaced
 */
typedef const char *replace_function(SHA2_CTX *sha, const char *path, const void *context);

static void hash_text(SHA2_CTX *sha, const char *text, size_t length)
{
    SHA256Update(sha, (const uint8_t *)text, length);
}

static const char *replace_by_digest(SHA2_CTX *sha, const char *path, const void *digest)
{
    hash_text(sha, digest, strlen(digest));
    while (*path != '"')
        path += *path == '\\' ? 2 : 1;
    return path;
}

static int hash_scenario(const struct pcs_scenario *scenario, enum pcs_printed_form form,
                         replace_function *replace, const void *context,
                         char id[PCS_RUN_ID_LENGTH + 1])
{
    char *text = pcs_scenario_text(scenario, form), digest[SHA256_DIGEST_STRING_LENGTH];
    const char *rest = text;
    SHA2_CTX sha;

    if (!text)
        return -1;
    SHA256Init(&sha);
    for (const char *path; (path = strstr(rest, PATH_START));) {
        path = strchr(path, '/');
        hash_text(&sha, rest, (size_t)(path - rest));
        rest = replace(&sha, path, context);
    }
    hash_text(&sha, rest, strlen(rest));
    if (scenario->policy_file && replace == replace_by_digest) /* No key names this file. */
        hash_text(&sha, context, strlen(context));
    snprintf(id, PCS_RUN_ID_LENGTH + 1, "%.*s", PCS_RUN_ID_LENGTH, SHA256End(&sha, digest));
    free(text);
    return 0;
}

int pcs_content_id(const struct pcs_scenario *scenario, const struct pcs_data_digest *data,
                   char id[PCS_RUN_ID_LENGTH + 1])
{
    *id = '\0';
    if (data->failed)
        return -1;
    if (!pcs_data_has_files(data))
        return 0;
    return hash_scenario(scenario, PCS_FORM_CANONICAL, replace_by_digest, data->values, id);
}

int pcs_policy_identify(const struct pcs_scenario *scenario, struct pcs_policy_identity *identity)
{
    *identity = (struct pcs_policy_identity){.digest = ""};
    if (!scenario->collective.policy)
        return 0;
    if (scenario->policy_file)
        pcs_policy_identity_set_digest(identity,
                                       pcs_data_file_hash(scenario, scenario->policy_file).text);
    struct pcs_scenario without_file = *scenario;
    without_file.policy_file = NULL;
    const struct pcs_data_digest data = pcs_data_digest(&without_file);
    memcpy(identity->other_data, data.bytes, sizeof identity->other_data);
    return pcs_content_id(&without_file, &data, identity->other_id);
}

static struct pcs_file_path with_final_slash(const char *directory)
{
    return pcs_path("%s%s", directory, directory[strlen(directory) - 1] == '/' ? "" : "/");
}

struct pcs_move pcs_move_between(const char *from, const char *to)
{
    struct pcs_move move = {with_final_slash(from), with_final_slash(to)};
    size_t a = strlen(move.from.text), b = strlen(move.to.text);

    for (; a > 0 && b > 0 && move.from.text[a - 1] == move.to.text[b - 1]; a--, b--) {
        if (move.from.text[a - 1] == '/')
            move.from.text[a] = move.to.text[b] = '\0';
    }
    return move;
}

static const char *move_back(SHA2_CTX *sha, const char *path, const void *context)
{
    const struct pcs_move *move = context;

    if (!move || strncmp(path, move->to.text, strlen(move->to.text)) != 0)
        return path;
    hash_text(sha, move->from.text, strlen(move->from.text));
    return path + strlen(move->to.text);
}

int pcs_former_run_id(const struct pcs_scenario *scenario, const struct pcs_move *move,
                      char id[PCS_RUN_ID_LENGTH + 1])
{
    return hash_scenario(scenario, PCS_FORM_WITHOUT_ZEROS, move_back, move, id);
}
