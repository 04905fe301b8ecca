#include "analysis/report/where.h"

#include <stdcountof.h>
#include <stdlib.h>
#include <sys/param.h>

#include "analysis/report/unchanged_runs.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/compare.h"
#include "sim/base/text/dictionary.h"
#include "sim/scenario/keys/endings.h"
#include "sim/scenario/keys/names.h"
#include "sim/scenario/keys/same_values.h"
#include "sim/scenario/load.h"

/** One option. Its nodes belong to the document. */
struct condition {
    struct pcs_document document;
    const struct pcs_node *values;
    struct pcs_phrase key;
};

static constexpr char PRESET_KEY[] = "platform.preset";
static constexpr int LISTED_VALUES_MAX = 12;

/* ---- the key --------------------------------------------------------------------------------- */

static void list_keys(const struct pcs_report *report, struct pcs_dictionary *all)
{
    pcs_dictionary_add_text(all, PRESET_KEY); /* No scenario stores it. */
    for (int i = 0; i < report->runs_n; i++) {
        const struct pcs_yaml_keys *cells = &report->runs[i].cells;
        for (int k = 0; k < cells->items_n; k++)
            pcs_dictionary_add_text(all, cells->items[k].path);
        for (int k = 0; k < report->keys[i].n; k++)
            pcs_dictionary_add_text(all, report->keys[i].items[k].path);
    }
}

/** A varied key is preferred to the others that end alike. If its values are mappings, the word may
 *  name the member in which they differ, which is among the other keys. */
static int find_key(const struct pcs_report *report, const struct pcs_dictionary *all,
                    struct condition *condition, struct pcs_error *error)
{
    const char *word = condition->key.text, *varied = word;
    size_t room = (size_t)all->n + 1;
    int n = 0;

    for (const struct pcs_key *key = pcs_keys(); key->path; key++)
        room++;
    [[gnu::cleanup(pcs_free)]] struct pcs_named_key *keys = PCS_NEW(struct pcs_named_key, room);
    const bool is_whole = pcs_dictionary_find(all, word, strlen(word)) >= 0;
    int found = is_whole ? 0 : pcs_report_complete_key(report, &varied, error);
    for (int i = 0; i < all->n; i++) {
        const char *key = pcs_dictionary_key(all, i);
        if (varied == word || strncmp(key, varied, strlen(varied)) == 0)
            keys[n++].key = key;
    }
    if (found == 0)
        found = pcs_ending_find(keys, n, word, error);
    if (found == n && (pcs_key_is_section(word) || pcs_key_containing(word)))
        return 0;
    if (found == n) { /* All runs may have the key's default, which they do not store. */
        n = 0;
        for (const struct pcs_key *key = pcs_keys(); key->path; key++)
            keys[n++].key = key->path;
        found = pcs_ending_find(keys, n, word, error);
    }
    if (found == n)
        found = pcs_error_at(error, condition->values->place,
                             "no run has the key %s; expected a key of their scenarios",
                             pcs_quote(word).text);
    if (found >= 0) {
        condition->key = (struct pcs_phrase){""};
        pcs_phrase_add(&condition->key, "%s", keys[found].key);
    }
    return found < 0 ? -1 : 0;
}

/* ---- the values ------------------------------------------------------------------------------ */

/* The scenario does not decide these: the seeds of a setting share it, a policy renames the kind,
   and earlier releases kept SimGrid's options elsewhere. */
static bool is_told_by_cells(const char *key)
{
    return (!pcs_key_containing(key) && !pcs_key_is_section(key)) || strcmp(key, "seed") == 0 ||
           strcmp(key, "collective.kind") == 0 || strcmp(key, PCS_SIMGRID_OPTIONS_KEY) == 0;
}

/* A stored scenario spells its preset out, but the column `network` has the name. */
static const char *preset_of(const struct pcs_run *run)
{
    const struct pcs_scenario *scenario = pcs_run_values(run);

    if (!run->network || run->has_other_model)
        return NULL;
    return scenario->platform.file || pcs_name_find(pcs_platform_models, run->network)
               ? "none"
               : run->network;
}

struct texts {
    const char *items[3];
};

/** @return the texts that stand for a run's value beside its scenario; any of them may be NULL */
static struct texts texts_of(const struct pcs_report *report, int i, const char *key,
                             bool needs_cells)
{
    const struct pcs_run *run = &report->runs[i];
    const struct pcs_yaml_key *cell = pcs_yaml_find(&run->cells, key);
    const char *typed = run->table ? pcs_run_cell(run, key) : NULL;

    if (strcmp(key, PRESET_KEY) == 0)
        return (struct texts){{typed, preset_of(run)}};
    if (needs_cells || pcs_run_knowledge(run) != PCS_KNOWS_ALL)
        return (struct texts){
            {pcs_report_key(run, key), typed, pcs_plain_text(&report->keys[i], key)}};
    return (struct texts){{!cell || cell - run->cells.items < run->swept_n ? typed : NULL}};
}

/** The values of an option, by their meanings. */
struct wanted {
    struct pcs_value_search search;
    struct pcs_document *document;
    struct pcs_dictionary meanings;
    int *meaning_of; /* each value */
    bool *is_met;    /* for each meaning */
};

static int number_meaning(struct wanted *wanted, const struct pcs_node *value, bool may_add)
{
    [[gnu::cleanup(pcs_string_fini)]] struct pcs_string meaning = {};

    pcs_value_add_meaning(wanted->search.key, value, &meaning);
    return may_add
               ? pcs_dictionary_add_text(&wanted->meanings, pcs_string_text(&meaning))
               : pcs_dictionary_find(&wanted->meanings, pcs_string_text(&meaning), meaning.length);
}

static bool is_wanted(struct wanted *wanted, const char *text)
{
    const struct pcs_node *own =
        strchr("{[", *text) ? pcs_inspect_parse(wanted->document, text) : NULL;

    if (!own)
        own = pcs_node_create(wanted->document, PCS_NODE_SCALAR, wanted->search.values->place, text,
                              strlen(text));
    const int meaning = number_meaning(wanted, own, false);
    if (meaning >= 0)
        wanted->is_met[meaning] = true;
    return meaning >= 0;
}

static void search_texts(const struct pcs_report *report, struct pcs_document *document,
                         struct pcs_value_search search)
{
    const int values_n = pcs_node_count(search.values);
    const bool needs_cells = is_told_by_cells(search.key);
    struct wanted wanted = {search, document, {}, PCS_NEW(int, values_n), PCS_NEW(bool, values_n)};
    int n = 0;

    for (const struct pcs_node *value = search.values->children; value; value = value->next)
        wanted.meaning_of[n++] = number_meaning(&wanted, value, true);
    for (int i = 0; i < report->runs_n; i++) {
        const struct texts texts = texts_of(report, i, search.key, needs_cells);
        for (size_t k = 0; k < countof(texts.items); k++)
            search.has_value[i] |=
                texts.items[k] && *texts.items[k] && is_wanted(&wanted, texts.items[k]);
    }
    for (int i = 0; i < values_n; i++)
        search.is_found[i] |= wanted.is_met[wanted.meaning_of[i]];
    pcs_dictionary_fini(&wanted.meanings);
    free(wanted.meaning_of);
    free(wanted.is_met);
}

static int refuse_value(const struct pcs_report *report, const char *key,
                        const struct pcs_node *value, struct pcs_error *error)
{
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary known = {};
    struct pcs_phrase list = {""};

    for (int i = 0; i < report->runs_n; i++) {
        const struct texts texts = texts_of(report, i, key, true);
        const char *own = "";
        for (size_t k = 0; !*own && k < countof(texts.items); k++)
            own = texts.items[k] && strcmp(texts.items[k], "~") != 0 ? texts.items[k] : "";
        if (*own)
            pcs_dictionary_add_text(&known, own);
    }
    if (value->kind == PCS_NODE_SCALAR &&
        pcs_dictionary_find(&known, value->text, strlen(value->text)) >= 0)
        return pcs_error_at(error, value->place,
                            "no run has %s as a setting, because it follows from another key; "
                            "expected that key, such as layers for bytes",
                            key);
    const int n = MIN(known.n, LISTED_VALUES_MAX);
    for (int i = 0; i < n; i++)
        pcs_phrase_list(&list, pcs_dictionary_key(&known, i), i == n - 1);
    return pcs_error_at(error, value->place, "no run has %s as its %s%s%s",
                        value->kind == PCS_NODE_SCALAR ? pcs_quote(value->text).text
                                                       : "such a value",
                        key, n > 0 ? "; expected a value such as " : "", list.text);
}

/** @return whether a row may have any value, because neither its table nor its folder has the key
 */
static bool is_unknown(const struct pcs_report *report, int i, const char *path)
{
    const struct pcs_run *run = &report->runs[i];
    const struct pcs_key *key = pcs_key_containing(path);
    const bool is_network = pcs_key_is_inside(path, "platform");

    if (!run->table || pcs_run_knowledge(run) == PCS_KNOWS_ALL || is_told_by_cells(path) ||
        (is_network && pcs_run_knowledge(run) == PCS_KNOWS_CLUSTER) ||
        (key && !is_network && !pcs_key_applies(key, pcs_run_values(run))))
        return false;
    const struct texts texts = texts_of(report, i, path, true);
    for (size_t k = 0; k < countof(texts.items); k++) {
        if (texts.items[k] && *texts.items[k])
            return false;
    }
    for (int k = 0; k < run->swept_n; k++) {
        if (pcs_key_is_inside(path, run->cells.items[k].path))
            return false;
    }
    return true;
}

/** Mark the runs that have one of the values. @return 0, or -1 with the error filled */
static int mark_runs(const struct pcs_report *report, struct condition *condition, bool *has_value,
                     struct pcs_error *error)
{
    [[gnu::cleanup(pcs_free)]] bool *is_found = PCS_NEW(bool, pcs_node_count(condition->values));
    struct pcs_node *values = pcs_node_clone(&condition->document, condition->values);
    struct pcs_value_search search = {condition->key.text, values, is_found, has_value};

    pcs_inspect_omit_files(values);
    search_texts(report, &condition->document, search);
    if (strcmp(search.key, PRESET_KEY) == 0) /* A run may also have all the keys of a preset. */
        search.key = "platform";
    if (!is_told_by_cells(search.key))
        pcs_runs_find_unchanged(report->runs, report->runs_n, search);
    for (int i = 0; i < report->runs_n; i++) {
        if (!has_value[i] && is_unknown(report, i, condition->key.text))
            return pcs_error_at(error, condition->values->place,
                                "%s does not store the %s of its runs; expected a key that is one "
                                "of its columns",
                                report->runs[i].table, condition->key.text);
    }
    int i = 0;
    for (const struct pcs_node *value = condition->values->children; value; value = value->next) {
        if (!is_found[i++])
            return refuse_value(report, condition->key.text, value, error);
    }
    return 0;
}

static int apply(const struct pcs_report *report, const struct pcs_dictionary *keys,
                 const char *option, bool *is_selected, struct pcs_error *error)
{
    struct condition condition = {.key = {""}};
    bool *has_value = PCS_NEW(bool, report->runs_n), has_run = false;

    condition.values =
        pcs_setting_parse_list(&condition.document, "--where", option, &condition.key, error);
    int rc = condition.values ? find_key(report, keys, &condition, error) : -1;
    if (rc == 0)
        rc = mark_runs(report, &condition, has_value, error);
    for (int i = 0; i < report->runs_n; i++)
        has_run |= is_selected[i] &= has_value[i];
    if (rc == 0 && !has_run)
        rc = pcs_error_at(error, condition.values->place,
                          "no run is left; expected values that a run has together with those of "
                          "the earlier options");
    pcs_document_fini(&condition.document);
    free(has_value);
    return rc;
}

int pcs_report_find_value(const struct pcs_report *report, const char *option, const char *text,
                          struct pcs_phrase *key, bool *has_value, struct pcs_error *error)
{
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary keys = {};
    struct condition condition = {.key = {""}};

    list_keys(report, &keys);
    condition.values =
        pcs_setting_parse_list(&condition.document, option, text, &condition.key, error);
    int rc = condition.values ? find_key(report, &keys, &condition, error) : -1;
    if (rc == 0 && pcs_node_count(condition.values) > 1)
        rc = pcs_error_at(error, condition.values->place, "several values; expected one");
    if (rc == 0)
        rc = mark_runs(report, &condition, has_value, error);
    *key = condition.key;
    pcs_document_fini(&condition.document);
    return rc;
}

int pcs_report_where(const struct pcs_report *report, bool *is_selected, struct pcs_error *error)
{
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary keys = {};
    int rc = 0;

    list_keys(report, &keys);
    for (int i = 0; i < report->runs_n; i++)
        is_selected[i] = true;
    for (int i = 0; rc == 0 && i < report->options.where_n; i++)
        rc = apply(report, &keys, report->options.where[i], is_selected, error);
    return rc;
}
