#include "sim/migrate/former_defaults.h"

#include <string.h>

/* A stored run keeps all former defaults. Format 1 and a sweep of release 1 keep only some. */
enum keeper { STORED_RUN, FORMAT_1 };

static const struct {
    const char *path;
    const char *value; /* NULL where a rule for the key has changed instead */
    enum keeper kept_by;
} keys[PCS_FORMER_DEFAULTS] = {
    {"costs.copy_in", "0.1ns", STORED_RUN},
    {"costs.reduce", "0.15ns", STORED_RUN},
    {"costs.copy_out", "0.1ns", STORED_RUN},
    {"costs.scan", "0.5ns", STORED_RUN},
    {"collective.result", "latest", STORED_RUN},
    {"gradients.lead_in", "0", FORMAT_1},
    /* Only an override from a blocking to a partial kind dropped it. */
    {"collective.every", NULL, STORED_RUN},
    {"train.decay", NULL, STORED_RUN},       /* It could stand without its period. */
    {"train.eval_every", NULL, FORMAT_1},    /* It was an epoch, also with a target. */
    {"workload.skip_times", NULL, FORMAT_1}, /* It was false. */
    {"collective.group", NULL, FORMAT_1},    /* It ignored the nodes. */
    {"collective.outer", NULL, FORMAT_1},    /* Its momentum was 0, also for diloco. */
    {"copies", NULL, FORMAT_1},              /* Those of a trace were shifted. */
    {PCS_FORMER_RIVALS, NULL, FORMAT_1},
    {PCS_FORMER_MEANINGS, NULL, FORMAT_1},
};

unsigned pcs_former_defaults_of_format_1(void)
{
    unsigned set = 0;

    for (int i = 0; i < PCS_FORMER_DEFAULTS; i++)
        set |= keys[i].kept_by == FORMAT_1 ? 1U << i : 0;
    return set;
}

unsigned pcs_former_defaults_of_stored_sweep(bool is_of_release_1)
{
    return pcs_former_default_of("train.decay") |
           (is_of_release_1 ? pcs_former_defaults_of_format_1() : 0);
}

unsigned pcs_former_default_of(const char *path)
{
    for (int i = 0; i < PCS_FORMER_DEFAULTS; i++) {
        if (strcmp(keys[i].path, path) == 0)
            return 1U << i;
    }
    return 0;
}

const char *pcs_former_rival(const char *path)
{
    if (strcmp(path, "collective.layers") == 0)
        return "collective.bucket_bytes";
    return strcmp(path, "collective.bucket_bytes") == 0 ? "collective.layers" : nullptr;
}

bool pcs_was_any_positive_number(const char *path)
{
    return strcmp(path, "gradients.freedom") == 0;
}

int pcs_former_defaults_state(unsigned set, struct pcs_document *document, struct pcs_node *root,
                              struct pcs_error *error)
{
    for (int i = 0; i < PCS_FORMER_DEFAULTS; i++) {
        if (!(set & 1U << i) || !keys[i].value)
            continue;
        const struct pcs_node *value = pcs_document_parse(document, "", keys[i].value, error);
        if (!value || pcs_node_put(document, root, keys[i].path, value, false, error) < 0)
            return -1;
    }
    return 0;
}
