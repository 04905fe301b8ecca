/*
 * The canonical form: every key that applies, in the order of the table, values in their shortest
 * exact form. The run id is a hash of these bytes, so they depend on the scenario only.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <sha2.h>

#include "sim/scenario/key.h"

static bool is_printed(const struct pcs_key *key, const struct pcs_scenario *scenario)
{
    const char *field = (const char *)scenario + key->offset;
    bool is_there = !key->is_optional;

    for (size_t i = 0; i < key->size && !is_there; i++)
        is_there = field[i];
    return is_there && pcs_scenario_meets(scenario, key->applies) &&
           pcs_scenario_meets(scenario, key->is_printed);
}

/* @return 1 if the key has the value at which it is omitted, 0 if not, -1 when there is no memory
 */
static int is_omitted(const struct pcs_key *key, const struct pcs_scenario *scenario)
{
    struct pcs_phrase value = {""};

    if (!key->omitted_at)
        return 0;
    FILE *memory = fmemopen(value.text, sizeof value.text - 1, "w");
    if (!memory)
        return -1;
    pcs_key_print(key, scenario, memory);
    fclose(memory); /* A value that does not fit is longer than any default. */
    return strcmp(value.text, key->omitted_at) == 0;
}

int pcs_scenario_print(const struct pcs_scenario *scenario, FILE *out)
{
    const char *section = "";

    for (const struct pcs_key *key = pcs_keys(); key->path; key++) {
        const char *dot = strchr(key->path, '.');
        const size_t length = dot ? (size_t)(dot + 1 - key->path) : 0;
        const int omitted = is_printed(key, scenario) ? is_omitted(key, scenario) : 1;
        if (omitted < 0)
            return -1;
        if (omitted)
            continue;
        if (strncmp(section, key->path, length) != 0)
            fprintf(out, "%.*s:\n", (int)length - 1, key->path);
        section = key->path;
        fprintf(out, "%s%s: ", dot ? "  " : "", key->path + length);
        pcs_key_print(key, scenario, out);
        fputc('\n', out);
    }
    if (fflush(out) == 0 && !ferror(out))
        return 0;
    errno = errno ? errno : EIO;
    return -1;
}

int pcs_scenario_run_id(const struct pcs_scenario *scenario, char id[PCS_RUN_ID_LENGTH + 1])
{
    char digest[SHA256_DIGEST_STRING_LENGTH], *text = NULL;
    size_t length = 0;
    FILE *memory = open_memstream(&text, &length);
    int rc = memory ? pcs_scenario_print(scenario, memory) : -1;

    if (memory && fclose(memory) != 0)
        rc = -1;
    if (rc == 0) {
        SHA256Data((const uint8_t *)text, length, digest);
        snprintf(id, PCS_RUN_ID_LENGTH + 1, "%.*s", PCS_RUN_ID_LENGTH, digest);
    }
    free(text);
    return rc;
}
