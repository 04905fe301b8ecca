#include "sim/migrate/former_defaults.h"

#include <string.h>

static const struct {
    const char *path;
    const char *value; /* NULL where a rule for the key has changed instead */
} keys[PCS_FORMER_DEFAULTS] = {
    {"costs.copy_in", "0.1ns"}, {"costs.reduce", "0.15ns"},      {"costs.copy_out", "0.1ns"},
    {"costs.scan", "0.5ns"},    {"collective.result", "latest"}, {"gradients.lead_in", "0"},
    {"collective.every", NULL}, /* Only an override from a blocking to a partial kind dropped it. */
    {"train.decay", NULL},      /* It could stand without its period. */
};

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
