#include "sim/sweep/stored_plan.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/results/manifest.h"
#include "analysis/results/sweep_clusters.h"
#include "sim/base/system/file.h"
#include "sim/base/text/allocate.h"
#include "sim/base/version/result_names.h"
#include "sim/scenario/keys/same_values.h"
#include "sim/sweep/clusters.h"
#include "sim/sweep/lookup.h"

/* In a whole scenario, this key follows the seed. */
#define AFTER_SEED "\nwarmup: "

struct reading {
    const char *folder;
    const struct pcs_sweep *sweep;
    struct pcs_plan *plan;
    struct pcs_dictionary ids;
    struct pcs_planned_run *runs;    /* numbered like the ids */
    struct pcs_yaml_keys *scenarios; /* numbered like the plan's clusters */
    struct pcs_dictionary keys;
};

/* ---- runs and their scenarios ---------------------------------------------------------------- */

/* Of several rows of one run, the last one counts. */
static void take_run(void *context, const struct pcs_stored_run *stored)
{
    struct reading *r = context;
    int known = r->ids.n;

    if (stored->exit_code)
        return;
    const int i = pcs_dictionary_add(&r->ids, stored->id, strnlen(stored->id, PCS_RUN_ID_LENGTH));
    struct pcs_planned_run *run = i == known ? PCS_PUSH(r->runs, known) : &r->runs[i];
    *run = (struct pcs_planned_run){
        .machine = stored->machine ? pcs_simulator_find(stored->machine) : PCS_SIMULATORS,
        .is_default_machine = true,
        .seed = strtoull(pcs_stored_run_field(stored->text, "seed"), nullptr, 10),
        .trains = pcs_stored_field_length(pcs_stored_run_field(stored->text, "loss_final")) > 0};
    snprintf(run->id, sizeof run->id, "%s", stored->id);
    snprintf(run->data.bytes, sizeof run->data.bytes, "%s", stored->data ? stored->data : "");
    snprintf(run->stored.folder, sizeof run->stored.folder, "%s",
             stored->folder ? stored->folder : "");
}

/** @return the cluster of the scenario in a run's result folder, or 0 */
static int read_result_folder(const struct reading *r, const struct pcs_planned_run *run)
{
    const struct pcs_file_path folder = pcs_plan_run_folder(run, r->folder);
    [[gnu::cleanup(pcs_manifest_fini)]] struct pcs_manifest manifest;
    struct pcs_error ignored;
    size_t length;
    [[gnu::cleanup(pcs_free)]] char *text =
        pcs_file_load(pcs_path("%s/" PCS_SCENARIO_YAML, folder.text).text, UINT32_MAX, &length);

    if (!text && errno == ENOMEM)
        pcs_exit_without_memory();
    (void)pcs_manifest_read(folder.text, &manifest, &ignored);
    const char *seed = text ? strstr(text, "\nseed: ") : nullptr;
    return seed && strstr(seed, AFTER_SEED)
               ? pcs_plan_add_cluster(r->plan, text,
                                      pcs_yaml_find(&manifest.keys, PCS_FIXED_DELAYS_KEY),
                                      pcs_yaml_find(&manifest.keys, PCS_SEED_FILES_KEY))
               : 0;
}

static bool is_whole(const struct pcs_plan *plan, int cluster)
{
    return strstr(pcs_dictionary_key(&plan->clusters, cluster), AFTER_SEED);
}

static void read_scenarios(struct reading *r)
{
    struct pcs_dictionary *clusters = &r->plan->clusters;
    [[gnu::cleanup(pcs_free)]] int *of_id = pcs_sweep_clusters_find(r->folder, &r->ids, clusters);
    struct pcs_error ignored;

    for (int i = 0; i < r->ids.n; i++) {
        const bool needs_folder = !is_whole(r->plan, of_id[i]) && *r->runs[i].stored.folder;
        r->runs[i].cluster = needs_folder ? read_result_folder(r, &r->runs[i]) : of_id[i];
    }
    r->scenarios = PCS_NEW(struct pcs_yaml_keys, clusters->n);
    for (int i = 0; i < clusters->n; i++)
        (void)pcs_yaml_keys_parse(pcs_dictionary_key(clusters, i), &r->scenarios[i], &ignored);
}

/* ---- keys ------------------------------------------------------------------------------------ */

/** Divide the groups of the scenarios by their values of a key. @return the number of groups */
static int divide(const struct reading *r, const char *key, int *groups)
{
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary divided = {};

    for (int i = 0; i < r->plan->clusters.n; i++) {
        if (!is_whole(r->plan, i))
            continue;
        [[gnu::cleanup(pcs_free)]] char *group =
            pcs_text_format("%d %s", groups[i], pcs_yaml_text(&r->scenarios[i], key, ""));
        groups[i] = pcs_dictionary_add_text(&divided, group);
    }
    return divided.n;
}

/* After the varied keys come those that are needed to tell the stored scenarios apart. */
static void choose_keys(struct reading *r)
{
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary stored = {};
    [[gnu::cleanup(pcs_free)]] int *groups = PCS_NEW(int, r->plan->clusters.n);
    int groups_n = 1;

    for (int i = 0; i < r->plan->clusters.n; i++) {
        for (int k = 0; is_whole(r->plan, i) && k < r->scenarios[i].items_n; k++)
            pcs_dictionary_add_text(&stored, r->scenarios[i].items[k].path);
    }
    for (int axis = 0; r->sweep && axis < r->sweep->axes_n; axis++) {
        const char *key = pcs_sweep_key(r->sweep, axis);
        if (pcs_dictionary_find(&stored, key, strlen(key)) < 0)
            continue;
        pcs_dictionary_add_text(&r->keys, key);
        groups_n = divide(r, key, groups);
    }
    for (int i = 0; i < stored.n; i++) {
        const char *key = pcs_dictionary_key(&stored, i);
        const int n = strcmp(key, "format") == 0 ? groups_n : divide(r, key, groups);
        if (n > groups_n)
            pcs_dictionary_add_text(&r->keys, key);
        groups_n = n;
    }
    for (int i = 0; i < r->ids.n; i++) {
        if (strcmp(pcs_yaml_text(&r->scenarios[r->runs[i].cluster], "barrier", ""), "true") == 0)
            pcs_dictionary_add_text(&r->keys, "barrier");
        if (!is_whole(r->plan, r->runs[i].cluster))
            pcs_dictionary_add_text(&r->keys, PCS_UNKNOWN_SETTING_KEY);
    }
}

/** @param index  is advanced to the sweep's combinations with that value
 *  @return a run's value as the sweep spells it, or else as it is stored */
static const char *find_value(const struct reading *r, const struct pcs_planned_run *run,
                              const char *key, uint64_t *index)
{
    [[gnu::cleanup(pcs_document_fini)]] struct pcs_document document = {};
    const char *text = pcs_yaml_text(&r->scenarios[run->cluster], key, "");
    const int axis = r->sweep ? pcs_sweep_find_key(r->sweep, pcs_path("%s=", key).text) : -1;
    const struct pcs_node *value =
        pcs_node_create(&document, PCS_NODE_SCALAR, (struct pcs_place){}, text, strlen(text));
    uint64_t at = 0;

    if (strcmp(key, PCS_UNKNOWN_SETTING_KEY) == 0)
        return is_whole(r->plan, run->cluster) ? "" : run->id;
    for (bool has_value = axis >= 0; has_value;
         has_value = pcs_sweep_next_value(r->sweep, axis, &at)) {
        if (pcs_values_are_same(key, value, pcs_sweep_node(r->sweep, at, axis))) {
            *index += at;
            return pcs_sweep_value(r->sweep, at, axis);
        }
    }
    return text;
}

/* ---- the plan -------------------------------------------------------------------------------- */

static int compare_runs(const void *left, const void *right)
{
    const struct pcs_planned_run *a = left, *b = right;

    if (a->index != b->index)
        return a->index < b->index ? -1 : 1;
    if (a->cluster != b->cluster)
        return a->cluster - b->cluster;
    return a->seed != b->seed ? (a->seed < b->seed ? -1 : 1) : strcmp(a->id, b->id);
}

static const char *keep_text(struct pcs_plan *plan, const char *text)
{
    return pcs_dictionary_key(&plan->labels, pcs_dictionary_add_text(&plan->labels, text));
}

static void fill_plan(struct reading *r)
{
    struct pcs_plan *plan = r->plan;

    pcs_plan_reserve(plan, (size_t)r->ids.n, r->keys.n);
    for (int key = 0; key < r->keys.n; key++) {
        plan->keys[key] = keep_text(plan, pcs_dictionary_key(&r->keys, key));
        for (int i = 0; i < r->ids.n; i++)
            find_value(r, &r->runs[i], plan->keys[key], &r->runs[i].index);
    }
    qsort(r->runs, (size_t)r->ids.n, sizeof *r->runs, compare_runs);
    for (int i = 0; i < r->ids.n; i++) {
        struct pcs_planned_run *run = &plan->runs[i];
        *run = r->runs[i];
        pcs_plan_append(plan);
        for (int key = 0; key < r->keys.n; key++)
            run->values[key] = keep_text(plan, find_value(r, run, plan->keys[key], &(uint64_t){0}));
    }
}

enum pcs_status pcs_stored_plan_read(const char *folder, const struct pcs_sweep *sweep,
                                     struct pcs_plan *plan, struct pcs_error *error)
{
    struct reading r = {.folder = folder, .sweep = sweep, .plan = plan};
    const enum pcs_status status = pcs_sweep_folder_read(folder, take_run, &r, error);

    if (status == PCS_OK && r.runs) {
        read_scenarios(&r);
        choose_keys(&r);
        fill_plan(&r);
    }
    for (int i = 0; r.scenarios && i < plan->clusters.n; i++)
        pcs_yaml_keys_fini(&r.scenarios[i]);
    free(r.scenarios);
    free(r.runs);
    pcs_dictionary_fini(&r.keys);
    pcs_dictionary_fini(&r.ids);
    return status == PCS_OK ? pcs_lookup_runs(plan, folder, error) : status;
}

char *pcs_stored_plan_scenario(const struct pcs_plan *plan, const struct pcs_planned_run *run)
{
    const char *text = pcs_dictionary_key(&plan->clusters, run->cluster);
    const char *rest = strstr(text, AFTER_SEED);

    return rest ? pcs_text_format("%.*s\nseed: %" PRIu64 "%.*s", (int)(rest - text), text,
                                  run->seed, (int)pcs_cluster_scenario_length(rest), rest)
                : nullptr;
}
