#include "sim/scenario/data_digest.h"

#include <stdlib.h>
#include <string.h>

#include <sha2.h>

#include "sim/scenario/key.h"
#include "sim/text/path.h"

typedef int visit_function(void *context, const char *path);

static int visit_delay(const struct pcs_delay_spec *spec, visit_function *visit, void *context)
{
    int rc = spec->file ? visit(context, spec->file) : 0;

    for (int i = 0; rc == 0 && i < spec->of_n; i++)
        rc = visit_delay(&spec->of[i], visit, context);
    return rc;
}

/* A SimGrid platform names its profiles in attributes such as bandwidth_file="...". */
static int visit_profiles(const char *platform, visit_function *visit, void *context)
{
    const int directory_length = (int)(strrchr(platform, '/') + 1 - platform);
    FILE *in = fopen(platform, "re");
    char *line = NULL;
    size_t capacity = 0;
    int rc = 0;

    if (!in)
        return 0;
    while (rc == 0 && getline(&line, &capacity, in) > 0) {
        for (const char *at = line; rc == 0 && (at = strstr(at, "file")); at++) {
            int start = 0;
            sscanf(at, "file = %*1[\"']%n", &start);
            const char *name = at + start;
            const int name_length = (int)strcspn(name, "\"'");
            if (start == 0 || name_length == 0)
                continue;
            const int length = *name == '/' ? 0 : directory_length;
            rc = visit(context, pcs_path("%.*s%.*s", length, platform, name_length, name).text);
        }
    }
    free(line);
    fclose(in);
    return rc;
}

/* The table of keys is searched, so that a new key with a file is covered without a change here. */
int pcs_data_files_visit(const struct pcs_scenario *scenario, visit_function *visit, void *context)
{
    int rc = 0;

    for (const struct pcs_key *key = pcs_keys(); rc == 0 && key->path; key++) {
        const void *field = (const char *)scenario + key->offset;
        if (key->type == &pcs_key_delay) {
            rc = visit_delay(field, visit, context);
        } else if (key->type == &pcs_key_path || key->type == &pcs_key_layers) {
            const char *path = *(char *const *)field;
            if (path && *path == '/') /* Other names are built-in layer tables. */
                rc = visit(context, path);
        }
    }
    if (rc == 0 && scenario->platform.file)
        rc = visit_profiles(scenario->platform.file, visit, context);
    return rc;
}

struct hash {
    SHA2_CTX sha;
    int files_n;
};

static int hash_file(void *context, const char *path)
{
    struct hash *hash = context;
    char buffer[SHA256_DIGEST_STRING_LENGTH];
    const char *text = SHA256File(path, buffer) ? buffer : "unreadable";

    SHA256Update(&hash->sha, (const uint8_t *)text, strlen(text));
    hash->files_n++;
    return 0;
}

struct pcs_data_digest pcs_data_digest(const struct pcs_scenario *scenario)
{
    struct pcs_data_digest digest = {PCS_NO_DATA};
    struct hash hash = {.files_n = 0};
    char text[SHA256_DIGEST_STRING_LENGTH];

    SHA256Init(&hash.sha);
    pcs_data_files_visit(scenario, hash_file, &hash);
    if (hash.files_n > 0)
        memcpy(digest.text, SHA256End(&hash.sha, text), sizeof digest.text - 1);
    return digest;
}
