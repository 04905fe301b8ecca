#include "sim/sweep/earlier_plan.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/results/sweep_clusters.h"
#include "sim/base/system/file.h"
#include "sim/base/text/allocate.h"
#include "sim/base/version/result_names.h"
#include "sim/migrate/rows.h"
#include "sim/migrate/settings.h"
#include "sim/sweep/clusters.h"
#include "sim/sweep/lookup.h"

/* In a whole scenario, this key follows the seed. */
#define AFTER_SEED "\nwarmup: "

struct search {
    const char *folder;
    struct pcs_plan *plan;
    struct pcs_dictionary scenarios; /* each with the seed 0 */
    struct pcs_dictionary ids;
    struct stored_run {
        char folder[32]; /* or "" */
        uint64_t seed;
        bool has_seed;  /* The row of a failed run lacks it. */
        int scenario;   /* or -1 */
    } *stored;          /* numbered like the ids */
    int *found;         /* for each planned run, the number of its id plus 1; or 0 */
    bool ignores_names; /* of data files, which their digests then have to identify */
};

/* ---- what the folder holds ------------------------------------------------------------------- */

static void list_run(void *context, const struct pcs_stored_run *run)
{
    struct search *s = context;
    int known = s->ids.n;

    if (pcs_stored_run_number(run->text, "network_revision") == PCS_MODEL_RELEASE)
        return;
    const int i = pcs_dictionary_add_text(&s->ids, run->id);
    struct stored_run *stored = i == known ? PCS_PUSH(s->stored, known) : &s->stored[i];
    if (run->folder)
        snprintf(stored->folder, sizeof stored->folder, "%s", run->folder);
    if (run->exit_code == 0) {
        stored->seed = strtoull(pcs_stored_run_field(run->text, "seed"), nullptr, 10);
        stored->has_seed = true;
    }
}

/** @param text  a scenario or a cluster
 *  @return its scenario with that seed, to free(); NULL unless it is whole */
static char *with_seed(const char *text, uint64_t seed)
{
    const char *rest = text ? strstr(text, AFTER_SEED) : nullptr;
    const char *own = rest ? strstr(text, "\nseed: ") : nullptr;

    return rest ? pcs_text_format("%.*s\nseed: %" PRIu64 "%.*s",
                                  (int)((own && own < rest ? own : rest) - text), text, seed,
                                  (int)pcs_cluster_scenario_length(rest), rest)
                : nullptr;
}

static int add_scenario(struct search *s, const char *text)
{
    [[gnu::cleanup(pcs_free)]] char *scenario = with_seed(text, 0);

    return scenario ? pcs_dictionary_add_text(&s->scenarios, scenario) : -1;
}

/** @return whether each finished run has one */
static bool read_scenarios(struct search *s)
{
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary clusters = {};
    [[gnu::cleanup(pcs_free)]] int *of_id = pcs_sweep_clusters_find(s->folder, &s->ids, &clusters);
    bool has_all = true;
    size_t length;

    for (int i = 0; i < s->ids.n; i++) {
        struct stored_run *run = &s->stored[i];
        run->scenario = add_scenario(s, pcs_dictionary_key(&clusters, of_id[i]));
        if (run->scenario < 0 && *run->folder) {
            [[gnu::cleanup(pcs_free)]] char *text = pcs_file_load(
                pcs_path("%s/runs/%s/" PCS_SCENARIO_YAML, s->folder, run->folder).text, UINT32_MAX,
                &length);
            run->scenario = add_scenario(s, text);
        }
        has_all &= run->scenario >= 0 || !run->has_seed;
    }
    return has_all;
}

/* ---- the planned runs that a stored run can be ----------------------------------------------- */

static bool is_stated(const void *plan, const char *path)
{
    const struct pcs_key *key = pcs_key_find(path);

    return key && ((const struct pcs_plan *)plan)->audit.used_keys[key - pcs_keys()];
}

static int number_setting(const struct search *s, struct pcs_dictionary *settings, const char *text,
                          bool is_of_release_1)
{
    const struct pcs_setting_rules rules = {is_of_release_1, s->plan->sweep->compute_parts > 0,
                                            s->ignores_names, is_stated, s->plan};
    [[gnu::cleanup(pcs_free)]] char *scenario = with_seed(text, 0);
    [[gnu::cleanup(pcs_free)]] char *setting = pcs_migrate_setting(scenario, &rules);

    return pcs_dictionary_add_text(settings, setting);
}

/** Find the seed of a failed run, whose id is the hash of its scenario with that seed.
 *  @param planned  the setting of each cluster of the plan */
static void find_seed(const struct search *s, int number, const int *planned, int setting)
{
    struct stored_run *run = &s->stored[number];
    char id[PCS_RUN_ID_LENGTH + 1];

    for (size_t i = 0; !run->has_seed && i < s->plan->runs_n; i++) {
        if (planned[s->plan->runs[i].cluster] != setting)
            continue;
        run->seed = s->plan->runs[i].seed;
        pcs_scenario_text_id(pcs_dictionary_key(&s->scenarios, run->scenario), run->seed, id);
        run->has_seed = strcmp(id, pcs_dictionary_key(&s->ids, number)) == 0;
    }
}

/** Give each planned run the ids of the stored runs with its setting and seed as aliases. */
static void add_aliases(struct search *s, bool is_of_release_1)
{
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary settings = {}, pairs = {};
    struct pcs_plan *plan = s->plan;
    [[gnu::cleanup(pcs_free)]] int *planned = PCS_NEW(int, plan->clusters.n);
    [[gnu::cleanup(pcs_free)]] int *stored = PCS_NEW(int, s->scenarios.n);
    /* The stored runs of each pair of a setting and a seed form a list, numbered from 1. */
    [[gnu::cleanup(pcs_free)]] int *first = PCS_NEW(int, s->ids.n), *next = PCS_NEW(int, s->ids.n);

    for (int i = 0; i < s->scenarios.n; i++) {
        const char *text = pcs_dictionary_key(&s->scenarios, i);
        stored[i] = pcs_is_of_release_1(text) == is_of_release_1
                        ? number_setting(s, &settings, text, is_of_release_1)
                        : -1;
    }
    for (int i = 0; settings.n > 0 && i < plan->clusters.n; i++)
        planned[i] =
            number_setting(s, &settings, pcs_dictionary_key(&plan->clusters, i), is_of_release_1);
    for (int i = 0; i < s->ids.n; i++) {
        const int setting = s->stored[i].scenario < 0 ? -1 : stored[s->stored[i].scenario];
        if (setting >= 0)
            find_seed(s, i, planned, setting);
        if (setting < 0 || !s->stored[i].has_seed)
            continue;
        const uint64_t key[] = {(uint64_t)setting, s->stored[i].seed};
        const int pair = pcs_dictionary_add(&pairs, key, sizeof key);
        next[i] = first[pair];
        first[pair] = i + 1;
    }
    for (struct pcs_planned_run *run = plan->runs; run < plan->runs + plan->runs_n; run++) {
        const uint64_t key[] = {(uint64_t)planned[run->cluster], run->seed};
        const int pair = pcs_dictionary_find(&pairs, key, sizeof key);
        for (int i = pair < 0 ? 0 : first[pair]; i > 0; i = next[i - 1])
            pcs_plan_add_alias(plan, pcs_dictionary_key(&s->ids, i - 1), run);
    }
}

/* ---- the plan -------------------------------------------------------------------------------- */

static bool has_same_data(const struct pcs_planned_run *run, const struct pcs_stored_run *stored)
{
    if (stored->values && *run->content_id)
        return strcmp(stored->values, run->data.values) == 0;
    return !stored->data || strcmp(stored->data, run->data.bytes) == 0;
}

/* The last run that fits counts. That of a policy has its data checked by pcs_lookup_runs(). */
static void choose_run(void *context, const struct pcs_stored_run *stored)
{
    const struct search *s = context;
    const struct pcs_alias *alias = pcs_plan_find_alias(s->plan, stored->id);

    for (size_t i = 0; alias && i < alias->runs_n && (stored->data || alias->runs_n == 1); i++) {
        struct pcs_planned_run *run = alias->runs[i];
        if (s->ignores_names && (s->found[run - s->plan->runs] || run->has_policy || !stored->data))
            continue;
        if (stored->format == PCS_FORMAT_OF_SMPI && !s->plan->is_machine_forced)
            run->machine = PCS_ON_SMPI;
        if (!pcs_lookup_has_machine(run, stored) ||
            !(run->has_policy || has_same_data(run, stored)))
            continue;
        s->found[run - s->plan->runs] =
            1 + pcs_dictionary_find(&s->ids, stored->id, strlen(stored->id));
        if (run->has_policy || !*run->content_id)
            continue;
        snprintf(run->data.bytes, sizeof run->data.bytes, "%s", stored->data ? stored->data : "");
        if (stored->content_id)
            snprintf(run->content_id, sizeof run->content_id, "%s", stored->content_id);
    }
}

/** Give the planned runs their stored ids and scenarios. @return how many have got them */
static size_t rename_runs(const struct search *s)
{
    struct pcs_plan *plan = s->plan;
    size_t found = 0;

    pcs_dictionary_fini(&plan->ids);
    for (size_t i = 0; i < plan->runs_n; i++) {
        struct pcs_planned_run *run = &plan->runs[i];
        const char *id = s->found[i] ? pcs_dictionary_key(&s->ids, s->found[i] - 1) : nullptr;
        if (id && !pcs_plan_find(plan, id)) {
            const char *own = pcs_dictionary_key(&plan->clusters, run->cluster);
            snprintf(run->id, sizeof run->id, "%s", id);
            run->cluster = pcs_plan_add_cluster(
                plan, pcs_dictionary_key(&s->scenarios, s->stored[s->found[i] - 1].scenario),
                strstr(own, "\n" PCS_FIXED_DELAYS_KEY), strstr(own, "\n" PCS_SEED_FILES_KEY));
            pcs_plan_add_alias(plan, run->content_id, run);
            found++;
        }
        pcs_dictionary_add_text(&plan->ids, run->id);
    }
    return found;
}

static enum pcs_status find_runs(struct pcs_earlier_plan *earlier, const char *folder,
                                 struct pcs_error *error)
{
    struct search s = {
        .folder = folder, .plan = &earlier->plan, .found = PCS_NEW(int, earlier->plan.runs_n)};
    enum pcs_status status = pcs_sweep_folder_read(folder, list_run, &s, error);

    if (status == PCS_OK && s.stored) {
        for (int i = 0; i < s.ids.n; i++)
            earlier->finished += s.stored[i].has_seed;
        earlier->lacks_scenarios = !read_scenarios(&s);
        for (int pass = 0; status == PCS_OK && pass < 2; pass++) {
            s.ignores_names = pass > 0; /* A file may have been renamed. */
            add_aliases(&s, true);
            add_aliases(&s, false);
            status = pcs_sweep_folder_read(folder, choose_run, &s, error);
        }
        earlier->found = rename_runs(&s);
    }
    pcs_dictionary_fini(&s.scenarios);
    pcs_dictionary_fini(&s.ids);
    free(s.stored);
    free(s.found);
    return status;
}

enum pcs_status pcs_earlier_plan_make(struct pcs_earlier_plan *earlier, const struct pcs_plan *plan,
                                      const struct pcs_sweep_request *request,
                                      struct pcs_error *error)
{
    struct pcs_sweep_request silent = *request;

    silent.notices = (struct pcs_notices){};
    silent.uses_stored_launcher = true;
    earlier->sweep = *plan->sweep;
    earlier->sweep.policy_file = nullptr; /* The runs have the digest that they were stored with. */
    earlier->sweep.stored_release = plan->other_release;
    enum pcs_status status = pcs_plan_make(&earlier->sweep, &silent, &earlier->plan, error);
    if (status != PCS_OK) /* A sweep that is refused with the stored launcher has no runs. */
        return error->failure == PCS_FAILURE_MEMORY ? PCS_FAILED : PCS_OK;
    status = find_runs(earlier, request->folder, error);
    if (status != PCS_OK)
        return status;
    earlier->plan.is_of_earlier_model = true;
    status = pcs_lookup_runs(&earlier->plan, request->folder, error);
    pcs_spellings_restore(&earlier->plan, request);
    return status;
}

char *pcs_earlier_plan_scenario(const struct pcs_plan *plan, const struct pcs_planned_run *run)
{
    return with_seed(pcs_dictionary_key(&plan->clusters, run->cluster), run->seed);
}
