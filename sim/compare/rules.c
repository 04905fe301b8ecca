/*
 * A scenario for each rule: that of the work, with another `collective`.
 */
#include <stdlib.h>
#include <string.h>

#include "sim/cli/command.h"
#include "sim/compare/comparison.h"

static const char usual_rules[] =
    "quorum 96%, quorum 80%, quorum 50%, quorum 20%, solo, backup-workers late=accumulate, "
    "local-sgd";

/* Settings are made of options: the user has not written them, so they are no place to show. */
static void remove_setting(struct pcs_error *error)
{
    char *text = error->text;
    const char *mark = strchr(text, '{') ? "}: " : ": ";
    const char *end = strncmp(text, "--set ", strlen("--set ")) == 0 ? strstr(text, mark) : NULL;

    if (end)
        memmove(text, end + strlen(mark), strlen(end + strlen(mark)) + 1);
}

static int load(const struct pcs_words *settings, const char *path, struct pcs_scenario *scenario,
                struct pcs_error *error)
{
    const char *const *items = (const char *const *)settings->items;

    if (settings->failed)
        return pcs_error_set(error, "pcollsim compare: out of memory");
    const int rc =
        path ? pcs_scenario_load(path, items, settings->items_n, scenario, error)
             : pcs_scenario_parse("compare", "{}", items, settings->items_n, scenario, error);
    if (rc < 0)
        remove_setting(error);
    return rc;
}

/* What a gradient is and how it is sent, whatever the rule. */
static void put_gradient(const struct pcs_collective_spec *c, FILE *out)
{
    if (c->schedule != PCS_SCHEDULE_AUTO && c->schedule != PCS_SCHEDULE_TWO_LEVEL)
        fprintf(out, "schedule: %s, ", pcs_schedule_name(c->schedule));
    if (c->layers)
        fprintf(out, "layers: \"%s\", ", c->layers);
    else if (c->bucket_bytes > 0)
        fprintf(out, "bucket_bytes: %llu, ", (unsigned long long)c->bucket_bytes);
    else if (c->buckets > 1)
        fprintf(out, "buckets: %d, ", c->buckets);
    if (c->overlap)
        fputs("overlap: true, ", out);
}

/* The words of a rule as keys: "quorum 90% late=drop" is kind, arrivals and late. */
static void put_rule(const char *rule, FILE *out)
{
    const char *unnamed = "kind";

    for (const char *word = rule; *(word += strspn(word, " "));) {
        const int length = (int)strcspn(word, " ");
        const char *equals = memchr(word, '=', (size_t)length);
        if (equals)
            fprintf(out, "%.*s: %.*s, ", (int)(equals - word), word,
                    (int)(word + length - equals - 1), equals + 1);
        else
            fprintf(out, "%s: %.*s, ", unnamed, length, word);
        unnamed = "arrivals";
        word += length;
    }
}

/* The scenario of a rule. @return 0, or -1 with @p error */
static int read_rule(struct pcs_comparison *c, const struct pcs_collective_spec *all,
                     const char *rule, struct pcs_scenario *scenario, struct pcs_error *error)
{
    char *keys = NULL;
    size_t size;
    FILE *out = open_memstream(&keys, &size);

    if (!out)
        return pcs_error_set(error, "out of memory");
    /* A model of --gradient is sent at once: it is as long under way, and simulated sooner. */
    if (c->path)
        put_gradient(all, out);
    put_rule(rule, out);
    fclose(out);
    pcs_words_add(&c->settings, "collective={%sbytes: %llu}", keys, (unsigned long long)all->bytes);
    free(keys);
    const int rc = load(&c->settings, c->path, scenario, error);
    free(c->settings.items[--c->settings.items_n]);
    if (rc < 0)
        return -1;
    const char *wrong = NULL;
    struct pcs_collective_spec *own = &scenario->collective;
    if (pcs_kind_is_sparse(own->kind))
        wrong = "waits for all, and computes on each value of the gradient, which takes hours; "
                "expected a kind that does not wait";
    else if (scenario->compute_parts > 1 && !c->measured.table && !c->path)
        wrong = "a step would be drawn in parts, and differ less; expected measured times, or a "
                "scenario with workload.compute_parts";
    if (wrong) {
        pcs_scenario_fini(scenario);
        return pcs_error_set(error, "%s", wrong);
    }
    if (!pcs_kind_waits_for_all(own->kind) && own->next_step == PCS_NEXT_STEP_OWN &&
        own->sync_period == 0 && own->max_staleness == PCS_NO_STALENESS_BOUND)
        own->sync_period = PCS_COMPARE_MEETING; /* so that nobody falls far behind */
    return 0;
}

/* Whether two rules come to the same: half of two ranks is the first one. */
static bool is_same(const struct pcs_scenario *a, const struct pcs_scenario *b)
{
    const struct pcs_collective_spec *x = &a->collective, *y = &b->collective;

    return pcs_drawn_n(a) == pcs_drawn_n(b) && pcs_arrivals_n(a) == pcs_arrivals_n(b) &&
           pcs_kind_row(x->kind)->carrier == pcs_kind_row(y->kind)->carrier &&
           pcs_round_steps(x) == pcs_round_steps(y) && x->average == y->average &&
           x->late == y->late && x->next_step == y->next_step && x->grace_s == y->grace_s &&
           x->max_staleness == y->max_staleness && a->compute_limit_s == b->compute_limit_s &&
           x->schedule == y->schedule &&
           (x->sync_period == y->sync_period || pcs_arrivals_n(a) == a->ranks);
}

static int refuse(const char *why)
{
    pcs_usage_refuse(&pcs_command_compare.usage, "%s", why);
    return PCS_EXIT_BAD;
}

static int add_rule(struct pcs_comparison *c, const struct pcs_collective_spec *all,
                    const char *name, size_t length)
{
    struct pcs_compare_rule *rule = &c->rules[c->rules_n];
    struct pcs_error error;

    if (c->rules_n == PCS_COMPARE_RULES_MAX)
        return refuse("too many --rules; expected at most 30");
    snprintf(rule->name, sizeof rule->name, "%.*s", (int)length, name);
    if (read_rule(c, all, rule->name, &rule->scenario, &error) < 0) {
        fprintf(stderr, "--rules %s: %s\n", rule->name, error.text);
        return PCS_EXIT_BAD;
    }
    for (int i = 0; i < c->rules_n; i++) {
        if (is_same(&c->rules[i].scenario, &rule->scenario)) {
            pcs_scenario_fini(&rule->scenario);
            return PCS_EXIT_GOOD;
        }
    }
    c->rules_n++;
    return PCS_EXIT_GOOD;
}

static int add_rules(struct pcs_comparison *c, const struct pcs_collective_spec *all)
{
    const char *name = c->values->rules ? c->values->rules : usual_rules;
    int code = add_rule(c, all, "sync", strlen("sync"));

    while (*(name += strspn(name, ", ")) && code == PCS_EXIT_GOOD) {
        const size_t length = strcspn(name, ",");
        code = add_rule(c, all, name, length);
        name += length;
    }
    if (code == PCS_EXIT_GOOD && c->rules_n < 2)
        return refuse("--rules: that is waiting for all; expected another rule");
    return code;
}

/* Who writes 7B has a model of 7 billion parameters in mind. */
static bool is_in_billions(const char *gradient)
{
    const size_t digits_n = strspn(gradient, "0123456789. ");
    return digits_n > 0 && strcmp(gradient + digits_n, "B") == 0;
}

int pcs_compare_read_rules(struct pcs_comparison *c)
{
    struct pcs_scenario all;
    struct pcs_error error;

    if (c->values->gradient && is_in_billions(c->values->gradient))
        return refuse("--gradient: B are bytes, not billions of parameters; expected a size such "
                      "as 14GB, for 7 billion of 2 bytes");
    if (load(&c->settings, c->path, &all, &error) < 0) {
        const bool is_gradient = c->values->gradient && strncmp(error.text, "collective.", 11) == 0;
        const char *value = is_gradient ? strchr(error.text, '"') : NULL;
        fprintf(stderr, "%s%s\n", value ? "--gradient " : "", value ? value : error.text);
        return PCS_EXIT_BAD;
    }
    pcs_figure_text((double)all.collective.bytes, "bytes", c->gradient);
    if (all.train.model != PCS_TRAIN_NONE)
        pcs_words_add(&c->settings, "train={model: none}");
    const int code =
        all.ranks < 2 ? refuse("a job of one rank waits for nobody; expected --ranks N, from 2 on")
                      : add_rules(c, &all.collective);
    pcs_scenario_fini(&all);
    return code;
}
