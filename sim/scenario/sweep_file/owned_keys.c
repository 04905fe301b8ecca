#include "sim/scenario/sweep_file/owned_keys.h"

#include <stdlib.h>
#include <string.h>

#include "sim/kinds/kinds.h"
#include "sim/scenario/compat/scenario_keys.h"

_Static_assert(PCS_KINDS_N <= 64, "a set of kinds has a bit for each");

#define PARTIAL_KINDS 0, "a partial kind"
#define DROP_COMPUTE PCS_KIND_BIT(PCS_KIND_DROP_COMPUTE), "drop-compute"
#define DILOCO PCS_KIND_BIT(PCS_KIND_DILOCO), "diloco"
#define LOCAL_KINDS                                                                                \
    PCS_KIND_BIT(PCS_KIND_LOCAL_SGD) | PCS_KIND_BIT(PCS_KIND_DILOCO), "local-sgd or diloco"

/* This table defines format 2, so it must not change. */
static const struct pcs_owned_key keys[] = {
    {"collective.late", PARTIAL_KINDS, "collective.sparse"},
    {"collective.result", PARTIAL_KINDS, "collective.sparse"},
    {"collective.sync_period", PARTIAL_KINDS, NULL},
    {"collective.max_staleness", PARTIAL_KINDS, NULL},
    {"collective.model_sync_period", PARTIAL_KINDS, NULL},
    {"workload.compute_limit", DROP_COMPUTE, NULL},
    {"collective.outer", DILOCO, NULL},
    {"collective.every", LOCAL_KINDS, NULL},
    {"collective.average", LOCAL_KINDS, "collective.every"},
    {"collective.outer", LOCAL_KINDS, "collective.every"},
    {.path = NULL},
};

const struct pcs_owned_key *pcs_owned_keys(void)
{
    return keys;
}

static const struct pcs_kind_row *kind_of(const struct pcs_node *root)
{
    const struct pcs_node *node = pcs_node_at(root, "collective.kind");

    return node ? pcs_kind_find(node->text) : NULL;
}

uint64_t pcs_kind_bit_of(const struct pcs_node *root)
{
    const struct pcs_kind_row *kind = kind_of(root);

    return kind ? PCS_KIND_BIT(kind - pcs_kind_row(0)) : 0;
}

/* The values `sparse: none` and `every: 1` turn a method off. */
static bool uses(const struct pcs_node *root, const char *path)
{
    const struct pcs_node *node = path ? pcs_node_at(root, path) : NULL;

    return node && strcmp(node->text, "none") != 0 && strtod(node->text, NULL) != 1;
}

enum pcs_withholding pcs_owned_key_judge(const struct pcs_owned_key *key,
                                         const struct pcs_node *root, uint64_t kinds)
{
    const struct pcs_kind_row *kind = kind_of(root);
    const uint64_t own = pcs_kind_bit_of(root);

    if (!kind || !(kinds & ~own) || !pcs_compat_is_format_2(pcs_node_at(root, "format")) ||
        !pcs_node_at(root, key->path) || uses(root, key->needed_by))
        return PCS_KEY_KEPT;
    const bool is_global =
        kind->carrier == PCS_CARRIER_ENGINE && own != PCS_KIND_BIT(PCS_KIND_PIPE_SGD);
    if (!key->owners)
        return is_global && kind->start == PCS_START_ALL ? PCS_KEY_WITHHELD_QUIETLY : PCS_KEY_KEPT;
    if (own & key->owners || !(kinds & key->owners))
        return PCS_KEY_KEPT;
    const bool is_of_workload = strncmp(key->path, "workload.", strlen("workload.")) == 0;
    return is_global || is_of_workload ? PCS_KEY_WITHHELD : PCS_KEY_WITHHELD_QUIETLY;
}
