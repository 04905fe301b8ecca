/*
 * An override writes some keys of the canonical form, and what it writes depends on some others,
 * its context. So each value is loaded once for each context, and the runs are found by hashing.
 */
#include "analysis/report/unchanged_runs.h"

#include <stdlib.h>

#include "sim/base/text/allocate.h"
#include "sim/base/text/compare.h"
#include "sim/base/text/dictionary.h"
#include "sim/base/text/memory_stream.h"
#include "sim/scenario/keys/key_groups.h"
#include "sim/scenario/load.h"

enum part : unsigned char { UNRELATED, WRITTEN, CONTEXT };

struct override {
    struct pcs_value_search search;
    const struct pcs_key *key; /* that is or contains the path; NULL for a section */
    enum part parts[PCS_KEYS_MAX];
    struct pcs_dictionary contexts;
    struct pcs_dictionary outcomes; /* the number of a context, and the written keys */
    FILE *out;                      /* prints into the following two */
    char *text;
    size_t length;
};

/* A key such as `elements` is never printed, and stands for those that it displaces. */
static bool is_written(const struct override *o, const struct pcs_key *other)
{
    const char *path = o->search.key;

    if (!o->key)
        return pcs_starts_with(other->path, path) && other->path[strlen(path)] == '.';
    return other == o->key || (pcs_key_displaces(o->key->path, other->path) &&
                               (other->is_optional || o->key->is_printed == PCS_NEVER));
}

static bool is_context(const struct pcs_key *key, const char *other)
{
    if (!key || strcmp(key->path, "collective.schedule") == 0 ||
        strcmp(key->path, "train.epochs") == 0)
        return true;
    if (strcmp(other, "ranks") == 0)
        return key->has_ranks_mark || key->type == &pcs_key_levels;
    return strcmp(other, "collective.kind") == 0 || strcmp(other, "collective.type") == 0;
}

static void find_parts(struct override *o)
{
    for (const struct pcs_key *key = pcs_keys(); key->path; key++) {
        if (key->is_printed != PCS_NEVER)
            o->parts[key - pcs_keys()] = is_written(o, key)              ? WRITTEN
                                         : is_context(o->key, key->path) ? CONTEXT
                                                                         : UNRELATED;
    }
}

/* ---- printing -------------------------------------------------------------------------------- */

/* Stating a default such as `every: 1` changes the run id, but not the run. */
static void print_part(const struct override *o, const struct pcs_scenario *scenario,
                       enum part part)
{
    for (const struct pcs_key *key = pcs_keys(); key->path; key++) {
        if (o->parts[key - pcs_keys()] != part)
            continue;
        if (key->zero_means && pcs_key_is_zero(key, scenario))
            fputs(key->zero_means, o->out);
        else if (pcs_key_is_printed(key, scenario))
            pcs_key_print(key, scenario, o->out);
        fputc('\n', o->out);
    }
}

/** Print the mapping that the path leads into, without that member. @return false if there is none
 */
static bool print_other_members(const struct override *o, const struct pcs_scenario *scenario)
{
    [[gnu::cleanup(pcs_document_fini)]] struct pcs_document document = {};
    const char *member = o->search.key + o->key->length + 1;
    struct pcs_error ignored;

    pcs_key_print(o->key, scenario, o->out);
    fflush(o->out);
    struct pcs_node *mapping = pcs_inspect_parse(&document, o->text);
    fseek(o->out, 0, SEEK_SET);
    if (!mapping ||
        pcs_node_put(&document, mapping, member, o->search.values->children, false, &ignored) < 0)
        return false;
    pcs_node_print(mapping, o->out);
    return true;
}

/** @return the number of what has been printed, which is then discarded; -1 if it is not known */
static int number_text(struct override *o, struct pcs_dictionary *dictionary, bool may_add)
{
    fflush(o->out);
    const int number = may_add ? pcs_dictionary_add(dictionary, o->text, o->length)
                               : pcs_dictionary_find(dictionary, o->text, o->length);
    fseek(o->out, 0, SEEK_SET);
    return number;
}

static int number_outcome(struct override *o, int context, const struct pcs_scenario *scenario,
                          bool may_add)
{
    fprintf(o->out, "%d\n", context);
    print_part(o, scenario, WRITTEN);
    return number_text(o, &o->outcomes, may_add);
}

/** @return -1 if the key does not apply */
static int number_context(struct override *o, const struct pcs_scenario *scenario)
{
    if (o->key && (!pcs_key_applies(o->key, scenario) ||
                   (o->search.key[o->key->length] && !print_other_members(o, scenario))))
        return -1;
    print_part(o, scenario, CONTEXT);
    return number_text(o, &o->contexts, true);
}

/* ---- searching ------------------------------------------------------------------------------- */

/** A stored scenario for each outcome. Those of one context form a list. */
struct example {
    const char *text;
    const struct example *next;
};

constexpr int REFUSED = -2;

/** @return the outcome of a value, -1 if no run has that outcome, or REFUSED */
static int try_value(struct override *o, int context, const struct pcs_node *tree,
                     const struct pcs_node *value)
{
    [[gnu::cleanup(pcs_document_fini)]] struct pcs_document document = {};
    struct pcs_node *root = pcs_node_clone(&document, tree);
    struct pcs_scenario changed;
    struct pcs_error ignored;

    if (pcs_scenario_override(&document, root, o->search.key, value, &ignored) < 0 ||
        !pcs_inspect_whole(&document, root, &changed))
        return REFUSED;
    const int outcome = number_outcome(o, context, &changed, false);
    pcs_scenario_fini(&changed);
    return outcome;
}

/**
 * Mark the outcomes of the values in one context. A scenario can refuse a value because of a key
 * that followed from its own, as `buckets` does from `bytes`. The next one is tried then.
 */
static void try_values(struct override *o, int context, const struct example *example,
                       bool *is_wanted)
{
    [[gnu::cleanup(pcs_free)]] bool *is_done = PCS_NEW(bool, pcs_node_count(o->search.values));

    for (bool has_refusals = true; example && has_refusals; example = example->next) {
        [[gnu::cleanup(pcs_document_fini)]] struct pcs_document stored = {};
        const struct pcs_node *tree = pcs_inspect_parse(&stored, example->text);
        int i = 0;
        has_refusals = false;
        for (const struct pcs_node *value = o->search.values->children; value;
             value = value->next, i++) {
            const int outcome = is_done[i] ? -1 : try_value(o, context, tree, value);
            is_done[i] = outcome != REFUSED;
            has_refusals |= !is_done[i];
            if (outcome >= 0)
                o->search.is_found[i] = is_wanted[outcome] = true;
        }
    }
}

void pcs_runs_find_unchanged(const struct pcs_run *runs, int runs_n, struct pcs_value_search search)
{
    struct override o = {.search = search, .key = pcs_key_containing(search.key)};
    [[gnu::cleanup(pcs_free)]] int *outcomes = PCS_NEW(int, runs_n);
    [[gnu::cleanup(pcs_free)]] struct example *examples = PCS_NEW(struct example, runs_n);
    [[gnu::cleanup(pcs_free)]] const struct example **of_context =
        PCS_NEW(const struct example *, runs_n);
    [[gnu::cleanup(pcs_free)]] bool *is_wanted = PCS_NEW(bool, runs_n);

    if (!o.key && !pcs_key_is_section(search.key))
        return;
    find_parts(&o);
    o.out = pcs_memory_stream_open(&o.text, &o.length);
    for (int i = 0; i < runs_n; i++) {
        const struct pcs_scenario *scenario = pcs_run_values(&runs[i]);
        if (i > 0 && runs[i].scenario == runs[i - 1].scenario) {
            outcomes[i] = outcomes[i - 1];
            continue;
        }
        const int context =
            pcs_run_knowledge(&runs[i]) == PCS_KNOWS_ALL ? number_context(&o, scenario) : -1;
        outcomes[i] = context < 0 ? -1 : number_outcome(&o, context, scenario, true);
        if (context >= 0 && !examples[outcomes[i]].text) {
            examples[outcomes[i]] = (struct example){runs[i].scenario->text, of_context[context]};
            of_context[context] = &examples[outcomes[i]];
        }
    }
    for (int context = 0; context < o.contexts.n; context++)
        try_values(&o, context, of_context[context], is_wanted);
    for (int i = 0; i < runs_n; i++)
        search.has_value[i] |= outcomes[i] >= 0 && is_wanted[outcomes[i]];
    fclose(o.out);
    free(o.text);
    pcs_dictionary_fini(&o.contexts);
    pcs_dictionary_fini(&o.outcomes);
}
