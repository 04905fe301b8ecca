/*
 * The scenarios of a sweep. All of them get the defaults of the same release.
 */
#include <string.h>

#include "sim/scenario/compat/vocabulary.h"
#include "sim/scenario/load.h"
#include "sim/scenario/sweep_file/sweep.h"

/* In place of a combination: the scenario with `set`, but without the keys that vary. */
#define BASE UINT64_MAX

static int apply_settings(const struct pcs_sweep *sweep, uint64_t index,
                          struct pcs_document *document, struct pcs_node *root,
                          struct pcs_error *error)
{
    const struct pcs_node *set = sweep->set ? sweep->set->children : NULL;
    int rc =
        sweep->format ? pcs_scenario_override(document, root, "format", sweep->format, error) : 0;

    for (; rc == 0 && set; set = set->next)
        rc = pcs_scenario_override(document, root, set->key->text, set, error);
    for (int i = 0; rc == 0 && index != BASE && i < sweep->axes_n; i++) {
        if (*pcs_sweep_value(sweep, index, i))
            rc = pcs_scenario_override(document, root, pcs_sweep_key(sweep, i),
                                       pcs_sweep_node(sweep, index, i), error);
    }
    for (int i = 0; rc == 0 && i < sweep->overrides_n; i++)
        rc = pcs_scenario_set(document, root, sweep->overrides[i], error);
    return rc;
}

static bool varies_kind(const struct pcs_sweep *sweep)
{
    for (int i = 0; i < sweep->axes_n; i++) {
        const char *key = pcs_sweep_key(sweep, i);
        if (strcmp(key, "collective.kind") == 0 || strcmp(key, "collective") == 0)
            return true;
    }
    return false;
}

/* A sweep compares policies with kinds that can have none. Wherever the label was given, it is
 * therefore left out for those kinds like a key of the scenario, and `none` needs no notice. */
static void loosen_policy(struct pcs_node *root)
{
    struct pcs_node *label = pcs_node_at(root, "collective.policy");

    if (label && label->kind == PCS_NODE_SCALAR && strcmp(label->text, "none") == 0)
        pcs_node_remove(root, "collective.policy");
    else if (label)
        label->is_override = false;
}

static struct pcs_node *build_tree(const struct pcs_sweep *sweep, uint64_t index,
                                   struct pcs_document *document, struct pcs_error *error)
{
    struct pcs_node *root = sweep->path ? pcs_document_read(document, sweep->path, error)
                                        : pcs_node_copy(document, sweep->scenario, false);

    if (!root && !sweep->path)
        pcs_error_set(error, "out of memory");
    return root && apply_settings(sweep, index, document, root, error) == 0 ? root : NULL;
}

/* ---- the release that a sweep was written for --------------------------------------------- */

static void inspect_tree(const struct pcs_node *root, struct pcs_sweep_origin *origin)
{
    const struct pcs_node *format = pcs_node_at(root, "format");

    if (format) {
        origin->has_format = true;
        origin->is_format_0 = strcmp(format->text, "0") == 0;
    }
    if (!origin->evidence)
        origin->evidence = pcs_compat_find_format_0_key(root);
    origin->has_newer_keys |= !pcs_compat_fits_format_0(root);
    origin->uses_defaults |=
        !pcs_node_at(root, "barrier") ||
        (pcs_compat_format_0_schedule(root) && !pcs_node_at(root, "collective.schedule"));
}

/* Errors are reported when the combination is loaded; it may also be excluded. */
static void inspect(struct pcs_sweep *sweep, uint64_t index)
{
    struct pcs_document document = {NULL};
    struct pcs_error ignored;
    const struct pcs_node *root = build_tree(sweep, index, &document, &ignored);

    if (root && root->kind == PCS_NODE_MAPPING) {
        inspect_tree(root, &sweep->origin);
        sweep->has_trace_key |= pcs_node_at(root, "output.trace") != NULL;
        sweep->has_policy_key |= pcs_node_at(root, "collective.policy") != NULL;
    }
    pcs_document_fini(&document);
}

void pcs_sweep_find_origin(struct pcs_sweep *sweep, const char *other_evidence)
{
    struct pcs_sweep_origin *origin = &sweep->origin;

    *origin = (struct pcs_sweep_origin){.evidence = NULL};
    inspect(sweep, 0);
    for (int key = 0; key < sweep->axes_n; key++) {
        for (uint64_t index = 0; pcs_sweep_next_value(sweep, key, &index);)
            inspect(sweep, index);
    }
    if (origin->has_format) {
        origin->evidence = NULL;
        return;
    }
    if (!origin->evidence && !origin->has_newer_keys)
        origin->evidence = sweep->has_range ? "a range" : sweep->slurm ? "the key slurm" : NULL;
    if (!origin
             ->evidence) /* An old sweep keeps its stored runs when newer kinds are added to it. */
        origin->evidence = other_evidence;
    origin->is_format_0 = origin->evidence;
}

/* ---- loading ------------------------------------------------------------------------------ */

int pcs_sweep_later_scenario(const struct pcs_sweep *sweep, uint64_t index, uint64_t n,
                             struct pcs_scenario *scenario, struct pcs_error *error)
{
    const struct pcs_load_context context = {n + (index == BASE ? 0 : index % sweep->repeat),
                                             sweep->cache};
    struct pcs_document document = {NULL};
    struct pcs_node *root = build_tree(sweep, index, &document, error);
    int rc = root ? 0 : -1;

    if (rc == 0 && varies_kind(sweep))
        loosen_policy(root);
    if (rc == 0 && sweep->origin.evidence)
        rc = pcs_scenario_set(&document, root, "format=0", error);
    if (rc == 0)
        rc = pcs_scenario_load_tree(&document, root, context, scenario, error);
    if (rc == 0 && scenario->collective.policy)
        scenario->policy_file = sweep->policy_file;
    pcs_document_fini(&document);
    return rc;
}

int pcs_sweep_scenario(const struct pcs_sweep *sweep, uint64_t index, struct pcs_scenario *scenario,
                       struct pcs_error *error)
{
    return pcs_sweep_later_scenario(sweep, index, 0, scenario, error);
}

/* The file is read only once, because it may be a pipe. */
int pcs_sweep_load_base(const char *path, const char *const *overrides, int overrides_n,
                        struct pcs_scenario *scenario, bool *is_sweep, struct pcs_error *error)
{
    struct pcs_sweep sweep = {.repeat = 1, .overrides = overrides, .overrides_n = overrides_n};
    const struct pcs_node *root = pcs_document_read(&sweep.document, path, error);
    int rc = root ? 0 : -1;

    sweep.scenario = root;
    *is_sweep = root && root->kind == PCS_NODE_MAPPING && pcs_node_at(root, "scenario");
    if (*is_sweep)
        rc = pcs_sweep_read_tree(&sweep, root, error);
    if (rc == 0)
        rc = pcs_sweep_scenario(&sweep, BASE, scenario, error);
    pcs_sweep_fini(&sweep);
    return rc;
}
