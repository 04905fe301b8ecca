#include "sim/cli/report/where.h"

#include <stdcountof.h>
#include <stdlib.h>

#include "analysis/labels/key_ending.h"
#include "analysis/results/scenario_values.h"
#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/dictionary.h"
#include "sim/scenario/keys/same_values.h"
#include "sim/scenario/keys/truths.h"
#include "sim/scenario/load.h"

/** One option. Its nodes belong to the document. */
struct condition {
    struct pcs_document document;
    const struct pcs_node *values;
    struct pcs_phrase key;
};

/** @return the default of a key that applies to a stored scenario, which may omit it; or NULL */
static const char *find_default(const struct pcs_yaml_keys *stored, const struct pcs_key *key)
{
    struct pcs_scenario deciding = {};

    for (const struct pcs_key *other = pcs_keys(); other->path; other++) {
        const char *text = other->decides ? pcs_yaml_text(stored, other->path, "") : NULL;
        for (const struct pcs_name *name = other->names; text && name && name->name; name++) {
            if (strcmp(name->name, text) == 0)
                pcs_key_set_integer(other, (uint64_t)name->value, &deciding);
        }
    }
    if (pcs_yaml_find(stored, "platform.file") && !key->is_of_hosts)
        deciding.platform.model = PCS_PLATFORM_FILE;
    if (!pcs_key_applies(key, &deciding))
        return NULL;
    return key->omitted_at ? key->omitted_at : key->standard ? key->standard : key->derived;
}

/** The spellings of a run's value. A sweep has a cell as it was typed, and a stored scenario. */
struct spellings {
    const char *texts[3];
    int n; /**< 0 if the key does not apply */
};

static struct spellings value_of(const struct pcs_report *report, int i, const char *path,
                                 const struct pcs_key *key)
{
    const struct pcs_run *run = &report->runs[i];
    const struct pcs_yaml_keys *stored = pcs_run_whole_scenario(run);
    const char *const texts[] = {pcs_report_key(run, path),
                                 pcs_yaml_text(&run->expanded, path, NULL),
                                 pcs_plain_text(&report->keys[i], path)};
    struct spellings value = {};

    for (size_t k = 0; k < countof(texts); k++) {
        if (texts[k] && *texts[k] && strcmp(texts[k], "~") != 0)
            value.texts[value.n++] = texts[k];
    }
    if (value.n == 0 && stored && !run->recording) {
        *value.texts = pcs_yaml_text(stored, path, NULL);
        *value.texts = *value.texts || !key ? *value.texts : find_default(stored, key);
        value.n = *value.texts != NULL;
    }
    return value;
}

/* ---- the key --------------------------------------------------------------------------------- */

static void list_keys(const struct pcs_report *report, struct pcs_dictionary *all)
{
    for (int i = 0; i < report->runs_n; i++) {
        const struct pcs_yaml_keys *cells = &report->runs[i].scenario;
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
    [[gnu::cleanup(pcs_free)]] struct pcs_dimension *keys = PCS_NEW(struct pcs_dimension, room);
    const bool is_whole = pcs_dictionary_find(all, word, strlen(word)) >= 0;
    int found = is_whole ? 0 : pcs_report_complete_key(report, &varied, error);
    for (int i = 0; i < all->n; i++) {
        const char *key = pcs_dictionary_key(all, i);
        if (varied == word || strncmp(key, varied, strlen(varied)) == 0)
            keys[n++].key = key;
    }
    if (found == 0)
        found = pcs_key_find_by_ending(keys, n, word, error);
    if (found == n) { /* All runs may have the key's default, which they do not store. */
        n = 0;
        for (const struct pcs_key *key = pcs_keys(); key->path; key++)
            keys[n++].key = key->path;
        found = pcs_key_find_by_ending(keys, n, word, error);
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

/** @return whether a run's @p text means the same as @p wanted */
static bool matches(const char *key, const struct pcs_key *known, const char *text,
                    const struct pcs_node *wanted)
{
    [[gnu::cleanup(pcs_document_fini)]] struct pcs_document document = {};
    struct pcs_error ignored;

    if (wanted->kind == PCS_NODE_SCALAR &&
        ((known &&
          strcmp(pcs_truth_spelling(known, text), pcs_truth_spelling(known, wanted->text)) == 0) ||
         (*text == '/' && pcs_path_is_same(text, wanted->text))))
        return true;
    const struct pcs_node *own =
        wanted->kind == PCS_NODE_SCALAR
            ? pcs_node_create(&document, PCS_NODE_SCALAR, wanted->place, text, strlen(text))
            : pcs_document_parse(&document, key, text, &ignored);
    return own && pcs_values_are_same(key, own, wanted);
}

/** Mark the runs that have one of the values. @return 0, or -1 with the error filled */
static int mark_runs(const struct pcs_report *report, const struct condition *condition,
                     bool *has_value, struct pcs_error *error)
{
    const char *key = condition->key.text;
    const struct pcs_key *known = pcs_key_find(key);

    for (const struct pcs_node *value = condition->values->children; value; value = value->next) {
        const char *example = NULL;
        bool is_found = false;
        for (int i = 0; i < report->runs_n; i++) {
            const struct spellings own = value_of(report, i, key, known);
            bool is_same = false;
            for (int k = 0; !is_same && k < own.n; k++)
                is_same = matches(key, known, own.texts[k], value);
            has_value[i] |= is_same;
            is_found |= is_same;
            example = example ? example : *own.texts;
        }
        if (!is_found)
            return pcs_error_at(
                error, value->place, "no run has %s as its %s%s%s",
                value->kind == PCS_NODE_SCALAR ? pcs_quote(value->text).text : "such a value", key,
                example ? "; expected a value such as " : "", example ? example : "");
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
