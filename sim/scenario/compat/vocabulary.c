#include "sim/scenario/compat/vocabulary.h"

#include <string.h>

/* The vocabulary of release 0.1.0, as lists of words. These tables never change. */
static const struct section {
    const char *name, *keys;
} sections[] = {
    {"name", ""},
    {"ranks", ""},
    {"steps", ""},
    {"seed", ""},
    {"warmup", ""},
    {"barrier", ""},
    {"platform", "preset file hostfile model rendering links groups chassis routers nodes "
                 "blue_links paths levels leaf_hosts pod_leaves taper background background_share "
                 "background_spread reduced reduced_links reduced_names reduced_to slow_hosts "
                 "slow_host_names slow_factor ranks_per_node placement_file scale"},
    {"placement", ""},
    {"train", "model dimensions classes hidden activation points eval_points batch noise rate "
              "momentum decay decay_every eval_every target_loss epochs"},
    {"collective",
     "kind candidates trigger schedule type bytes elements payload late result sync_period "
     "max_staleness buckets bucket_bytes layers overlap model_sync_period flush sparse density "
     "tau_prime tau repartition balancing nudging in_flight"},
    {"gradients", "file values freedom support skew clusters overlap drift movement"},
    {"workload", "compute delay backward_share"},
    {"costs", "preset progress call notice copy_in round take reduce copy_out scan select staging"},
    {"output", "trace sample"},
    {NULL, NULL},
};

#define DENSE_KINDS "mpi sync solo majority quorum dense-ovlp"
#define SPARSE_KINDS "dense topka topkdsa gtopk gaussiank oktopk"

/* Keys, or single values of keys, that release 1.0.0 refused. */
static const struct marker {
    const char *path, *value;
} markers[] = {
    {"collective.candidates", NULL},    {"collective.trigger", NULL},
    {"gradients.file", NULL},           {"gradients.freedom", NULL},
    {"gradients.values", "student-t"},  {"platform.reduced_names", NULL},
    {"platform.slow_host_names", NULL}, {NULL, NULL},
};

static bool has_word(const char *words, const char *word)
{
    while (*words) {
        const size_t length = strcspn(words, " ");
        if (strlen(word) == length && strncmp(words, word, length) == 0)
            return true;
        words += length + (words[length] == ' ');
    }
    return false;
}

static bool has_value(const struct pcs_node *root, const char *path, const char *values)
{
    const struct pcs_node *node = pcs_node_at(root, path);

    return node && (!values || has_word(values, node->text));
}

static bool is_known_section(const struct pcs_node *node)
{
    const struct section *section = sections;

    while (section->name && strcmp(section->name, node->key->text) != 0)
        section++;
    if (!section->name)
        return false;
    for (const struct pcs_node *child = node->children; child; child = child->next) {
        if (!child->key || !has_word(section->keys, child->key->text))
            return false;
    }
    return true;
}

static bool has_newer_model(const struct pcs_node *node)
{
    const struct pcs_node *value = pcs_node_at(node, "value");
    bool is_newer = has_value(node, "distribution", "where shared correlated") ||
                    (value && value->kind == PCS_NODE_MAPPING);

    for (const struct pcs_node *child = node->children; child; child = child->next)
        is_newer = is_newer || has_newer_model(child);
    return is_newer;
}

bool pcs_compat_fits_format_0(const struct pcs_node *root)
{
    for (const struct pcs_node *node = root->children; node; node = node->next) {
        if (!is_known_section(node))
            return false;
    }
    return has_value(root, "collective.kind", DENSE_KINDS " " SPARSE_KINDS) &&
           !has_value(root, "platform.model", "gpus") &&
           !has_value(root, "platform.links", "slingshot-10 slingshot-11") &&
           !has_newer_model(root);
}

/* Release 0.1.0 could not turn off its lists of names, but `none` can be the name of a file. */
static bool is_off(const struct pcs_node *root, const char *path)
{
    return strstr(path, "_names") && has_value(root, path, "none");
}

const char *pcs_compat_find_format_0_key(const struct pcs_node *root)
{
    const struct marker *marker = markers;

    while (marker->path &&
           (!has_value(root, marker->path, marker->value) || is_off(root, marker->path)))
        marker++;
    return marker->path;
}

const char *pcs_compat_format_0_schedule(const struct pcs_node *root)
{
    if (!has_value(root, "collective.kind", DENSE_KINDS))
        return NULL;
    return has_value(root, "collective.kind", "dense-ovlp") ? "rabenseifner" : "recursive-doubling";
}
