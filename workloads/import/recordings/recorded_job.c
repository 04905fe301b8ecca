/*
 * Reads what the manifest of a recording says about the kind of job: how it is sharded, whose loop
 * it runs, and where that loop has collectives of its own. All these keys are optional.
 */
#include <math.h>
#include <string.h>
#include <strings.h>

#include "sim/base/csv/csv.h"
#include "sim/base/yaml/yaml.h"
#include "workloads/import/internal.h"
#include "workloads/layout.h"

/* @return NULL if the key is missing or has no value */
static const struct pcs_node *find_key(const struct pcs_node *manifest, const char *key)
{
    const struct pcs_node *node = pcs_node_at(manifest, key);

    return node && !pcs_node_is_null(node) ? node : NULL;
}

static int refuse(struct pcs_import *import, const struct pcs_node *node, const char *key,
                  const char *expected)
{
    return pcs_error_at(import->error, node->place, "%s is %s; expected %s", key,
                        node->kind == PCS_NODE_SCALAR ? pcs_quote(node->text).text
                                                      : pcs_node_kind_name(node),
                        expected);
}

struct choice {
    const char *key, *expected;
    const char *words[4]; /* the first is the default, and NULL ends them */
};

/* @return the number of the key's word, or -1 */
static int read_choice(struct pcs_import *import, const struct pcs_node *manifest,
                       struct choice choice)
{
    const struct pcs_node *node = find_key(manifest, choice.key);

    if (!node)
        return 0;
    for (int i = 0; node->kind == PCS_NODE_SCALAR && choice.words[i]; i++)
        if (strcasecmp(node->text, choice.words[i]) == 0)
            return i;
    return refuse(import, node, choice.key, choice.expected);
}

static int read_truth(struct pcs_import *import, const struct pcs_node *manifest, const char *key,
                      bool *value)
{
    const int word =
        read_choice(import, manifest, (struct choice){key, "true or false", {"false", "true"}});

    *value = word > 0;
    return word;
}

static int read_kind(struct pcs_import *import, const struct pcs_node *manifest)
{
    static const enum pcs_import_sharding shardings[] = {PCS_SHARDING_NONE, PCS_SHARDING_HYBRID,
                                                         PCS_SHARDING_FULL};
    static const struct choice jobs = {"job", "ddp, hsdp or fsdp", {"ddp", "hsdp", "fsdp"}};
    static const struct choice trainers = {
        "trainer", "transformers, lightning or \"\"", {"", "transformers", "lightning"}};
    struct pcs_import_result *result = import->result;
    const int job = read_choice(import, manifest, jobs);
    const int trainer = job < 0 ? -1 : read_choice(import, manifest, trainers);

    if (trainer < 0 || read_truth(import, manifest, "subgroups", &result->has_subgroups) < 0 ||
        read_truth(import, manifest, "sharded_optimizer", &result->has_sharded_optimizer) < 0)
        return -1;
    result->sharding = shardings[job];
    result->has_trainer = trainer > 0;
    return 0;
}

static int read_layout(struct pcs_import *import, const struct pcs_node *manifest)
{
    struct pcs_import_result *result = import->result;
    const struct pcs_node *node = find_key(manifest, "layout");
    struct pcs_job_layout layout;
    struct pcs_error cause;

    if (!node || (node->kind == PCS_NODE_SCALAR && !*node->text))
        return 0;
    if (node->kind != PCS_NODE_SCALAR || strlen(node->text) >= sizeof result->layout)
        return refuse(import, node, "layout", "a text such as \"dp=2,shard=2\"");
    if (pcs_job_layout_parse(node->text, &layout, &cause) < 0)
        return pcs_error_at(import->error, node->place, "%s", cause.text);
    const int ranks = layout.sizes[PCS_AXIS_DP] * pcs_job_layout_replica_gpus(&layout);
    if (ranks != result->job_ranks)
        return pcs_error_at(import->error, node->place,
                            "layout %s has %d ranks; expected the %d ranks of the recording",
                            pcs_quote(node->text).text, ranks, result->job_ranks);
    if (result->has_subgroups && pcs_job_layout_replica_gpus(&layout) == 1)
        pcs_import_warn(import, "Only one group of DDP was recorded. Ranks are numbered within it, "
                                "and a slow one may be waiting for another part of its replica.");
    snprintf(result->layout, sizeof result->layout, "%s", node->text);
    return 0;
}

static int read_sites(struct pcs_import *import, const struct pcs_node *sites)
{
    if (sites->kind != PCS_NODE_MAPPING)
        return refuse(import, sites, "collectives", "a mapping such as {\"train.py:41\": 40}");
    for (const struct pcs_node *site = sites->children; site; site = site->next) {
        double steps;
        if (site->kind != PCS_NODE_SCALAR || pcs_csv_parse_number(site->text, &steps) ||
            !(steps >= 0 && steps <= UINT32_MAX) || steps > floor(steps))
            return refuse(import, site, "collectives: a count", "a whole number of steps");
        if (steps == 0)
            continue;
        struct pcs_loop_collectives *loop = &import->result->loop;
        pcs_loop_add_site(loop, site->key->text, (uint32_t)steps);
        loop->broadcasts_buffers |= strcmp(site->key->text, "DDP's broadcast_buffers") == 0;
        loop->finds_unused_parameters |=
            strcmp(site->key->text, "DDP's find_unused_parameters") == 0;
    }
    return 0;
}

int pcs_recorded_job_read(struct pcs_import *import, const struct pcs_node *manifest)
{
    const struct pcs_node *sites = find_key(manifest, "collectives");
    const struct pcs_node *others = find_key(manifest, "other_collectives");

    if (read_kind(import, manifest) < 0 || read_layout(import, manifest) < 0)
        return -1;
    if (sites)
        return read_sites(import, sites);
    /* Without sites, such collectives were seen but not timed. */
    if (others && others->kind == PCS_NODE_SCALAR && strcasecmp(others->text, "true") == 0)
        pcs_import_warn(
            import, "The training loop runs a collective of its own in every step. If that comes "
                    "before backward(), the recorded times include waiting and hide stragglers.");
    return 0;
}
