#include "sim/migrate/former_defaults.h"

#include <string.h>

enum keeper { STORED_RUN, FORMAT_1, OLD_SWEEP }; /* Each also keeps what a later one does. */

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
    {"gradients.lead_in", "0", STORED_RUN},
    /* Only an override from a blocking to a partial kind dropped it. */
    {"collective.every", NULL, STORED_RUN},
    {"train.decay", NULL, STORED_RUN},       /* It could stand without its period. */
    {"train.eval_every", NULL, FORMAT_1},    /* It was an epoch, also with a target. */
    {"workload.skip_times", NULL, FORMAT_1}, /* It was false. */
    {"collective.group", NULL, FORMAT_1},    /* It ignored the nodes. */
    {"collective.outer", NULL, OLD_SWEEP},   /* Its momentum was 0, also for diloco. */
    {"copies", NULL, OLD_SWEEP},             /* Those of a trace were shifted. */
    {PCS_FORMER_MEANINGS, NULL, OLD_SWEEP},
};

static unsigned kept_by(enum keeper keeper)
{
    unsigned set = 0;

    for (int i = 0; i < PCS_FORMER_DEFAULTS; i++)
        set |= keys[i].kept_by >= keeper ? 1U << i : 0;
    return set;
}

unsigned pcs_former_defaults_of_format_1(void)
{
    return kept_by(FORMAT_1);
}

unsigned pcs_former_defaults_of_stored_sweep(bool is_of_release_1)
{
    return pcs_former_default_of("train.decay") | (is_of_release_1 ? kept_by(OLD_SWEEP) : 0);
}

unsigned pcs_former_default_of(const char *path)
{
    for (int i = 0; i < PCS_FORMER_DEFAULTS; i++) {
        if (strcmp(keys[i].path, path) == 0)
            return 1U << i;
    }
    return 0;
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
