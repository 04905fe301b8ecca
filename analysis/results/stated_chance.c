#include "analysis/results/stated_chance.h"

#include <ctype.h>
#include <stdio.h>

#include "analysis/results/scenario_values.h"
#include "sim/base/text/quantity.h"

#define MODEL_KEY "distribution"

/** A delay model. The paths of its keys, and of those of its inner models, have a common start. */
struct model {
    const struct pcs_run *run;
    const struct pcs_yaml_key *name;
    size_t length; /* of that start, with its last dot */
};

/* Models are nested up to 14 levels deep, and each level takes at most 12 letters. */
struct path {
    char text[256];
};

static struct path path_of(const struct model *model, const char *parameter)
{
    struct path path;

    snprintf(path.text, sizeof path.text, "%.*s%s", (int)model->length, model->name->path,
             parameter);
    return path;
}

static double number_of(const struct model *model, const char *parameter)
{
    return pcs_run_number(model->run, path_of(model, parameter).text);
}

static bool has_word(const struct model *model, const char *parameter, const char *word)
{
    return pcs_run_word_is(model->run, path_of(model, parameter).text, word) == PCS_TRUTH_YES;
}

static bool is_named(const struct model *model, const char *distribution)
{
    return strcmp(model->name->text, distribution) == 0;
}

static bool contains(const struct model *model, const struct pcs_yaml_key *key)
{
    return strncmp(key->path, model->name->path, model->length) == 0;
}

/** Advance to the run's next model, or to its first if `name` is NULL. */
static bool next_model(struct model *model)
{
    const struct pcs_yaml_keys *keys = pcs_run_whole_scenario(model->run);

    if (!keys)
        return false;
    for (model->name = model->name ? model->name + 1 : keys->items;
         model->name < keys->items + keys->items_n; model->name++) {
        const char *path = model->name->path, *dot = strrchr(path, '.');
        if (dot && strcmp(dot + 1, MODEL_KEY) == 0 &&
            strncmp(path, "workload.", strlen("workload.")) == 0) {
            model->length = (size_t)(dot + 1 - path);
            return true;
        }
    }
    return false;
}

bool pcs_run_has_model(const struct pcs_run *run, const char *distribution)
{
    for (struct model model = {.run = run}; next_model(&model);) {
        if (is_named(&model, distribution))
            return true;
    }
    return false;
}

/* ---- draws for the whole run ----------------------------------------------------------------- */

static bool lasts(const struct model *model)
{
    return is_named(model, "shared") && has_word(model, "steps", "all");
}

bool pcs_run_has_lasting_times(const struct pcs_run *run)
{
    for (struct model model = {.run = run}; next_model(&model);) {
        if (lasts(&model))
            return true;
    }
    return run->has_seed_files;
}

bool pcs_run_has_equal_ranks(const struct pcs_run *run)
{
    for (struct model model = {.run = run}; next_model(&model);) {
        if (is_named(&model, "slow-rank") || is_named(&model, "linear-skew") ||
            is_named(&model, "trace") || lasts(&model) ||
            (is_named(&model, "where") && pcs_run_word(run, path_of(&model, "ranks").text)))
            return false;
    }
    return pcs_run_whole_scenario(run) && !(pcs_run_number(run, "platform.slow_factor") > 1);
}

const char *pcs_run_single_draw(const struct pcs_run *run)
{
    if (pcs_run_has_lasting_times(run))
        return run->has_seed_files ? "the choice of data files" : "the shared times";
    if (pcs_run_word_is(run, "placement", "random") == PCS_TRUTH_YES)
        return "the placement";
    if (pcs_run_number(run, "platform.slow_hosts") > 0)
        return "the slow hosts";
    if (pcs_run_number(run, "platform.reduced_links") > 0 ||
        pcs_run_number(run, "platform.background_spread") > 0)
        return "the slow links";
    return NULL;
}

/* ---- rare delays ----------------------------------------------------------------------------- */

/** A delay that a model adds now and then. */
struct event {
    double per_step; /* on any rank */
    double seconds;
};

/** @return the longest time that a model or an inner one states; INFINITY if it is in a file */
static double longest_time_s(const struct model *model)
{
    const struct pcs_yaml_keys *keys = pcs_run_whole_scenario(model->run);
    double longest_s = 0;

    for (int i = 0; keys && i < keys->items_n; i++) {
        const struct pcs_yaml_key *key = &keys->items[i];
        double seconds = 0;
        if (!contains(model, key))
            continue;
        if (strcmp(strrchr(key->path, '.'), ".file") == 0)
            return INFINITY;
        if (!pcs_quantity_seconds(key->text, &seconds))
            longest_s = fmax(longest_s, seconds);
    }
    return longest_s;
}

/** @return the probability that a draw begins an event; NAN for a model that states none */
static double probability_of(const struct model *model)
{
    return number_of(model, is_named(model, "markov") ? "enter" : "probability");
}

/** @return the share of @p all ranks or steps that `where` selects. A stored selection is a share,
 *  or has ranges that do not overlap. */
static double selected_share(const struct model *where, const char *parameter, double all)
{
    const char *text = pcs_run_word(where->run, path_of(where, parameter).text);
    double selected = 0;

    if (!text || strchr(text, '%'))
        return text ? strtod(text, NULL) / 100 : 1;
    for (char *end; isdigit((unsigned char)*text); text = end + (*end == ',')) {
        const double first = strtod(text, &end);
        double last = first;
        if (*end == '-')
            last = isdigit((unsigned char)*++end) ? strtod(end, &end) : all;
        selected += fmax(fmin(last + 1, all) - first, 0);
    }
    return selected / all;
}

/** @return the share of the draws in which a model uses a new draw of its inner model */
static double inner_share(const struct model *outer)
{
    const int ranks = outer->run->summary.ranks;

    if (is_named(outer, "slow-rank"))
        return 1.0 / ranks;
    if (is_named(outer, "random-k"))
        return number_of(outer, "k") / ranks;
    if (is_named(outer, "bernoulli"))
        return probability_of(outer);
    if (is_named(outer, "where"))
        return selected_share(outer, "ranks", ranks) *
               selected_share(outer, "steps", outer->run->summary.steps);
    if (!is_named(outer, "shared"))
        return 1;
    const double block = has_word(outer, "ranks", "all") ? ranks
                         : has_word(outer, "ranks", "node")
                             ? fmax(pcs_run_number(outer->run, "platform.ranks_per_node"),
                                    pcs_run_number(outer->run, "platform.gpus"))
                             : number_of(outer, "ranks");
    return lasts(outer) ? 0 : 1 / fmin(fmax(block, 1), ranks) / fmax(number_of(outer, "steps"), 1);
}

static struct event event_of(const struct model *model)
{
    const struct pcs_run *run = model->run;
    struct event event = {probability_of(model) * run->summary.ranks, longest_time_s(model)};

    if (pcs_run_word_is(run, "workload.per", "gpu") == PCS_TRUTH_YES)
        event.per_step *= fmax(pcs_run_number(run, "replica_gpus"), 1);
    if (is_named(model, "markov"))
        event.seconds /= number_of(model, "leave");
    if (is_named(model, "bimodal"))
        event.seconds -= pcs_run_seconds(run, path_of(model, "low").text);
    for (struct model other = {.run = run}; next_model(&other);) {
        const bool is_outer = other.name != model->name && contains(&other, model->name);
        if (is_outer)
            event.per_step *= inner_share(&other);
        if (is_outer && is_named(&other, "shared"))
            event.seconds *= fmax(number_of(&other, "steps"), 1);
        if (is_named(&other, "scale") && (is_outer || contains(model, other.name)))
            event.seconds *= number_of(&other, "factor");
    }
    return event;
}

double pcs_run_rarest_delay(const struct pcs_run *run, double least_s)
{
    double rarest = INFINITY;

    for (struct model model = {.run = run}; next_model(&model);) {
        const struct event event =
            probability_of(&model) > 0 ? event_of(&model) : (struct event){0, 0};
        if (event.per_step > 0 && event.per_step * event.seconds >= least_s)
            rarest = fmin(rarest, event.per_step);
    }
    return rarest;
}
