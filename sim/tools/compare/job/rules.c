/*
 * A scenario for each rule: that of the work, with another `collective`.
 */
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "sim/base/text/compare.h"
#include "sim/base/text/memory_stream.h"
#include "sim/base/yaml/yaml.h"
#include "sim/kinds/rules/spelling.h"
#include "sim/scenario/compute_parts.h"
#include "sim/tools/compare/job/job.h"

#define PERIOD_MAX 100000

static const char cautious_rules[] = "quorum 96%, quorum 80%";
/* Of 4 ranks, 80 % are all. Of fewer ranks, half already is all but one. */
static const char cautious_rules_of_4[] = "quorum 75%";
static const char bolder_rules[] = "quorum 50%, quorum 20%, solo";
/* Without attach() a trainer keeps its own collectives, and nothing else runs hybrid sharding. */
static const char rules_of_plain_loops[] = "backup-workers late=accumulate, local-sgd";

/* Settings are made of options: the user has not written them, so they are no place to show. */
static void remove_setting(const struct pcs_compare_job *job, struct pcs_error *error)
{
    const struct pcs_error cause = *error;
    const char *what = cause.text + cause.option_length;

    if (cause.option_length == 0)
        return;
    if (job->request->gradient && job->rules_n == 0 &&
        pcs_is_same_text(cause.key, "collective.layers"))
        pcs_error_set(error, "--gradient%s", what + strlen(cause.key) + strlen(":"));
    else
        pcs_error_set(error, "%s", what);
}

int pcs_compare_load(const struct pcs_compare_job *job, struct pcs_scenario *scenario,
                     struct pcs_error *error)
{
    const struct pcs_words *settings = &job->settings;
    const char *const *items = (const char *const *)settings->items, *path = job->request->path;
    const int rc =
        path ? pcs_scenario_load(path, items, settings->items_n, scenario, error)
             : pcs_scenario_parse("compare", "{}", items, settings->items_n, scenario, error);

    if (rc < 0)
        remove_setting(job, error);
    if (rc == 0 && pcs_kind_has_servers(scenario->collective.kind)) {
        pcs_scenario_fini(scenario);
        return pcs_error_set(
            error,
            "compare needs ranks with common steps, and those of parameter-server have none; "
            "expected another kind, or a sweep over collective.kind");
    }
    if (rc < 0 || !scenario->collective.policy)
        return rc;
    pcs_scenario_fini(scenario);
    return pcs_error_set(error, PCS_COMPARE_NO_POLICY);
}

/* ---- the scenario of a rule ------------------------------------------------------------------ */

static bool has_own_buckets(const char *rule)
{
    return pcs_rule_name_value(rule, "buckets") || pcs_rule_name_value(rule, "bucket_bytes") ||
           pcs_rule_name_value(rule, "layers");
}

static void put_path(const char *key, const char *path, FILE *out)
{
    fprintf(out, "%s: ", key);
    pcs_yaml_print_quoted(path, out);
    fputs(", ", out);
}

/* How a gradient is cut and sent, unless the rule says so itself. */
static void put_buckets(const struct pcs_compare_job *job, const struct pcs_collective_spec *c,
                        const char *rule, FILE *out)
{
    if (!pcs_rule_name_value(rule, "overlap") && (job->buckets > 0 ? job->buckets > 1 : c->overlap))
        fputs("overlap: true, ", out);
    if (!pcs_rule_name_value(rule, "in_turn") && (job->buckets > 1 || c->in_turn))
        fputs("in_turn: true, ", out); /* as DDP sends them, on any network */
    if (has_own_buckets(rule))
        return;
    if (job->buckets > 0 || (!c->layers && c->bucket_bytes == 0)) {
        fprintf(out, "buckets: %d, ", job->buckets > 0 ? job->buckets : c->buckets);
        return;
    }
    if (c->layers)
        put_path("layers", c->layers, out);
    if (c->bucket_bytes > 0)
        fprintf(out, "bucket_bytes: %llu, ", (unsigned long long)c->bucket_bytes);
}

/* The job's algorithm, unless the rule names one. A table cannot serve the groups of a rule, and
 * SMPI's algorithms serve only kind mpi. */
static void put_schedule(const struct pcs_collective_spec *all, const char *rule, FILE *out)
{
    char kind[PCS_ANSWER_TEXT_SIZE];

    if (pcs_rule_name_value(rule, "schedule") || pcs_rule_name_value(rule, "schedule_file"))
        return;
    const char *name = pcs_rule_name_value(rule, "kind");
    snprintf(kind, sizeof kind, "%.*s", name ? (int)strcspn(name, " ") : 0, name ? name : "");
    const struct pcs_kind_row *row = pcs_kind_find(kind);
    if (row && row->traits & (PCS_HAS_NEIGHBOURS | PCS_HAS_SERVERS))
        return;
    if (all->schedule_file && row && row->carrier != PCS_CARRIER_GROUPS)
        put_path("schedule_file", all->schedule_file, out);
    else if (all->schedule != PCS_SCHEDULE_AUTO && !pcs_schedule_is_of_smpi(all->schedule) &&
             all->schedule != PCS_SCHEDULE_TWO_LEVEL && all->schedule != PCS_SCHEDULE_MIXED_RADIX)
        fprintf(out, "schedule: %s, ", pcs_schedule_name(all->schedule));
}

/* A run must hold whole periods. The comparison chooses their number later. */
constexpr int LOADED_PERIODS = 64;

static int load_rule(struct pcs_compare_job *job, const struct pcs_collective_spec *all,
                     struct pcs_compare_rule *rule, bool has_buckets, struct pcs_error *error)
{
    const char *every = pcs_rule_name_value(
        rule->name, pcs_rule_name_value(rule->name, "levels") ? "levels" : "every");
    const long period = every ? strtol(every, NULL, 10) : 0;
    const int settings_n = job->settings.items_n;
    char *keys = NULL;
    size_t size;

    if (period > PERIOD_MAX)
        return pcs_error_set(error, "expected a period of at most %d steps", PERIOD_MAX);
    FILE *out = pcs_memory_stream_open(&keys, &size);
    put_schedule(all, rule->name, out);
    if (!pcs_rule_name_value(rule->name, "in_place"))
        fprintf(out, "in_place: %s, ", all->in_place ? "true" : "false");
    if (has_buckets)
        put_buckets(job, all, rule->name, out);
    for (struct pcs_rule_setting s = {0}; pcs_rule_next_setting(rule->name, &s);)
        fprintf(out, "%.*s: %.*s, ", s.key_length, s.key, s.value_length, s.value);
    fclose(out);
    pcs_words_add(&job->settings, "collective={%sbytes: %llu}", keys,
                  (unsigned long long)all->bytes);
    free(keys);
    if (period > 0)
        pcs_words_add(&job->settings, "steps=%ld", period * LOADED_PERIODS);
    const int rc = pcs_compare_load(job, &rule->scenario, error);
    while (job->settings.items_n > settings_n)
        free(job->settings.items[--job->settings.items_n]);
    return rc;
}

/* Weights are averaged after the optimizer step, so they overlap with nothing. */
static bool can_overlap(const struct pcs_compare_rule *rule)
{
    const struct pcs_collective_spec *c = &rule->scenario.collective;

    return pcs_kind_row(c->kind)->carrier == PCS_CARRIER_ENGINE &&
           c->average != PCS_AVERAGE_WEIGHTS && !c->cancel && !pcs_kind_is_pipelined(c->kind) &&
           rule->scenario.sparse.partial == PCS_SPARSITY_NONE &&
           (c->overlap || !pcs_rule_name_value(rule->name, "overlap"));
}

static int complete_rule(const struct pcs_compare_job *job, struct pcs_compare_rule *rule,
                         struct pcs_error *error)
{
    struct pcs_scenario *scenario = &rule->scenario;
    struct pcs_collective_spec *own = &scenario->collective;

    if (pcs_kind_is_sparse(own->kind))
        return pcs_error_set(error, "waits for all, and computes on each value of the gradient, "
                                    "which takes hours; expected a kind that does not wait");
    if (pcs_kind_is_pipelined(own->kind))
        return pcs_error_set(error, "pcoll_torch cannot run pipe-sgd; expected it in a scenario "
                                    "for `run` or `sweep`");
    if (own->cancel || pcs_sums_changes(own) ||
        (pcs_round_steps(own) > 1 && !pcs_kind_waits_for_all(own->kind)))
        return pcs_error_set(error, "no training job can run a partial kind with cancel, every or "
                                    "average; expected it in a scenario for `run` or `sweep`");
    if (scenario->compute_parts > 1 && !pcs_compare_replays(job) && !job->request->path)
        return pcs_error_set(error, "a step would be drawn in parts, and differ less; expected "
                                    "measured times, or a scenario with workload.compute_parts");
    if (!pcs_kind_waits_for_all(own->kind) && own->next_step == PCS_NEXT_STEP_OWN &&
        own->sync_period == 0 && own->max_staleness == PCS_NO_STALENESS_BOUND)
        own->sync_period = PCS_RULE_SYNC_PERIOD; /* so that nobody falls far behind */
    if (pcs_global_period(own) > PERIOD_MAX)
        return pcs_error_set(error, "expected a period of at most %d steps", PERIOD_MAX);
    pcs_compare_align_traces(scenario);
    scenario->backward_share = job->backward_share;
    if (pcs_kind_row(own->kind)->carrier != PCS_CARRIER_LIBRARY)
        scenario->costs.round_s +=
            own->buckets > 1 ? job->request->overhead.bucket_s : job->request->overhead.whole_s;
    if (pcs_compare_replays(job)) {
        scenario->skips_times = true;
        scenario->compute.parameters[0] = job->mean_step_s; /* a constant, for estimates of cost */
    }
    const struct pcs_layers *layers =
        rule->is_halved && job->buckets == 0 ? job->sync.collective.table : job->layers;
    if (layers && own->buckets > 1 && !has_own_buckets(rule->name))
        pcs_compare_apply_layers(layers, scenario);
    return 0;
}

/* The scenario of a rule. @return 0, or -1 with @p error */
static int read_rule(struct pcs_compare_job *job, const struct pcs_collective_spec *all,
                     struct pcs_compare_rule *rule, struct pcs_error *error)
{
    if (load_rule(job, all, rule, false, error) < 0)
        return -1;
    if (job->buckets != 1 && can_overlap(rule)) {
        pcs_scenario_fini(&rule->scenario);
        if (load_rule(job, all, rule, true, error) < 0)
            return -1;
    }
    if (complete_rule(job, rule, error) == 0 &&
        pcs_benchmark_links_apply(&job->links, job->request->benchmark, &rule->scenario, error) ==
            0)
        return 0;
    pcs_scenario_fini(&rule->scenario);
    return -1;
}

/* ---- the list -------------------------------------------------------------------------------- */

/* @return a shallow copy in which equivalent settings have one spelling */
static struct pcs_scenario normal_form(const struct pcs_scenario *rule)
{
    struct pcs_scenario normal = *rule;
    struct pcs_collective_spec *c = &normal.collective;

    normal.steps = normal.warmup = 0; /* The comparison chooses them. */
    c->drawn = (struct pcs_amount){.n = pcs_drawn_n(rule)};
    c->arrivals = (struct pcs_amount){.n = pcs_arrivals_n(rule)};
    c->every = pcs_round_steps(c);
    c->in_place &= c->arrivals.n == rule->ranks && rule->platform.model != PCS_PLATFORM_GPUS;
    if (pcs_kind_row(c->kind)->carrier == PCS_CARRIER_ENGINE)
        c->kind = PCS_KIND_QUORUM; /* These kinds only name values of other keys. */
    if (c->buckets == 1)
        c->overlap = c->in_turn = false;
    if (c->arrivals.n == rule->ranks)
        c->sync_period = 0;
    return normal;
}

/* Whether two rules come to the same: half of two ranks is the first one. */
static bool is_same(const struct pcs_scenario *a, const struct pcs_scenario *b)
{
    const struct pcs_scenario first = normal_form(a), second = normal_form(b);

    return !pcs_scenario_difference(&first, &second);
}

/* @return the number of the rule, or of an earlier one that is the same; -1 with @p error */
static int add_rule(struct pcs_compare_job *job, const char *text, bool is_named,
                    struct pcs_error *error)
{
    struct pcs_compare_rule *rule = &job->rules[job->rules_n];

    if (job->rules_n == PCS_COMPARE_LISTED_RULES_MAX)
        return pcs_error_set(error, "too many --rules; expected at most %d",
                             PCS_COMPARE_LISTED_RULES_MAX - 1);
    if (pcs_rule_name_read(text, strcspn(text, ",;"), rule->name, error) < 0)
        return -1;
    if (read_rule(job, &job->sync.collective, rule, error) < 0)
        return pcs_error_prefix(error, "--rules %s", rule->name);
    for (int i = 0; i < job->rules_n; i++) {
        if (is_same(&job->rules[i].scenario, &rule->scenario)) {
            if (is_named && strcmp(rule->name, job->rules[i].name) != 0)
                pcs_words_add(&job->merged_rules,
                              "For this job, \"%s\" is the same rule as \"%s\".", rule->name,
                              job->rules[i].name);
            pcs_scenario_fini(&rule->scenario);
            return i;
        }
    }
    rule->is_named = is_named;
    return job->rules_n++;
}

static int add_rules(struct pcs_compare_job *job, const char *list, struct pcs_error *error)
{
    for (; *(list += strspn(list, ",; \t\r\n")); list += strcspn(list, ",;"))
        if (add_rule(job, list, job->request->rules != NULL, error) < 0)
            return -1;
    return 0;
}

static int add_real_rules(struct pcs_compare_job *job, struct pcs_error *error)
{
    const int ranks = job->replicas * pcs_job_layout_members(&job->layout);

    for (int i = 0; i < job->request->real_runs_n; i++) {
        const struct pcs_real_run *run = &job->request->real_runs[i];
        if (run->ranks != ranks)
            return pcs_error_set(error,
                                 "--measured %s: the run had %d ranks, but the prediction is for "
                                 "%d; expected --ranks %d",
                                 run->name, run->ranks, ranks, run->ranks);
        job->real_rules[i] = *run->rule ? add_rule(job, run->rule, true, error) : 0;
        if (job->real_rules[i] < 0)
            return -1;
        if (job->real_rules[i] > 0 && job->no_rule)
            return pcs_error_set(error, "--measured %s: the run used a rule. %s", run->name,
                                 job->no_rule);
    }
    return 0;
}

/* A step that is drawn in parts varies less, so no rule may be the only one with parts. */
static void share_compute_parts(struct pcs_compare_job *job)
{
    uint32_t parts = 0;

    for (int i = 1; i < job->rules_n && !pcs_compare_replays(job); i++)
        parts = MAX(parts, job->rules[i].scenario.compute_parts);
    job->has_parts_of_rule = pcs_compute_parts_adopt(&job->source, parts);
    for (int i = 0; i < job->rules_n; i++)
        pcs_compute_parts_adopt(&job->rules[i].scenario, parts);
}

static int add_default_rules(struct pcs_compare_job *job, struct pcs_error *error)
{
    const char *cautious = job->replicas == 4 ? cautious_rules_of_4 : cautious_rules;

    if (add_rules(job, cautious, error) < 0 || add_rules(job, bolder_rules, error) < 0)
        return -1;
    return pcs_compare_needs_attach(job) || job->import->is_mpi
               ? 0
               : add_rules(job, rules_of_plain_loops, error);
}

int pcs_compare_read_rules(struct pcs_compare_job *job, struct pcs_error *error)
{
    const char *named = job->request->rules;

    if (add_rule(job, "sync", false, error) < 0)
        return -1;
    if (!job->no_rule && (named ? add_rules(job, named, error) : add_default_rules(job, error)) < 0)
        return -1;
    if (!job->no_rule && job->rules_n < 2 && job->request->real_runs_n == 0)
        return pcs_error_set(error, "--rules: that is waiting for all; expected another rule");
    if (add_real_rules(job, error) < 0)
        return -1;
    share_compute_parts(job);
    return 0;
}

/* ---- rules that are added once the others are simulated -------------------------------------- */

void pcs_compare_name_configuration(const char *plain, struct pcs_rule_settings settings,
                                    char name[PCS_ANSWER_TEXT_SIZE])
{
    char *end = stpcpy(name, plain); /* The names of default rules are short. */

    if (settings.is_bounded)
        end += sprintf(end, " sync_period=%d max_staleness=%d", PCS_RULE_SYNC_PERIOD,
                       PCS_COMPARE_STALENESS);
    if (settings.holds_buckets)
        stpcpy(end, " overlap=false");
}

/* @param rule  has the name by which it is read */
static int append(struct pcs_compare_job *job, const struct pcs_collective_spec *all,
                  const struct pcs_compare_rule *rule, struct pcs_error *error)
{
    if (job->rules_n == PCS_COMPARE_RULES_MAX)
        return pcs_error_set(error, "too many rules; expected at most %d", PCS_COMPARE_RULES_MAX);
    struct pcs_compare_rule *added = &job->rules[job->rules_n];
    *added = *rule;
    if (read_rule(job, all, added, error) < 0)
        return -1;
    added->scenario.compute_parts = job->rules[0].scenario.compute_parts;
    return job->rules_n++;
}

int pcs_compare_add_configuration(struct pcs_compare_job *job, int plain,
                                  struct pcs_rule_settings settings, struct pcs_error *error)
{
    struct pcs_compare_rule rule = {.plain = plain};

    pcs_compare_name_configuration(job->rules[plain].name, settings, rule.name);
    for (int i = 0; i < job->rules_n; i++)
        if (strcmp(job->rules[i].name, rule.name) == 0)
            return i;
    return append(job, &job->sync.collective, &rule, error);
}

int pcs_compare_add_halved(struct pcs_compare_job *job, struct pcs_error *error)
{
    struct pcs_collective_spec half = job->sync.collective;
    const size_t size = pcs_type_size(half.type);

    half.bytes = (half.bytes / size + 1) / 2 * size;
    half.bucket_bytes = half.layers ? 0 : (half.bucket_bytes / size + 1) / 2 * size;
    half.layers = NULL; /* They would set the full size, so complete_rule() scales their table. */
    const int rule =
        append(job, &half, &(struct pcs_compare_rule){.name = "sync", .is_halved = true}, error);
    if (rule >= 0)
        snprintf(job->rules[rule].name, PCS_ANSWER_TEXT_SIZE, "sync 16-bit");
    return rule;
}
