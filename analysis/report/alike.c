#include "analysis/report/alike.h"

#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"

static const struct pcs_yaml_key *
skip_other_keys(const struct pcs_run *run, const struct pcs_yaml_key *key, pcs_key_filter *counts)
{
    for (; key < run->cells.items + run->cells.items_n; key++) {
        if (pcs_run_is_setting(run, key->path) && counts(run, key->path))
            return key;
    }
    return NULL;
}

/* Scenarios have their keys in one order. */
bool pcs_runs_are_alike(const struct pcs_run *a, const struct pcs_run *b, pcs_key_filter *counts)
{
    const struct pcs_yaml_key *one = skip_other_keys(a, a->cells.items, counts);
    const struct pcs_yaml_key *other = skip_other_keys(b, b->cells.items, counts);

    while (one && other && strcmp(one->path, other->path) == 0 &&
           strcmp(one->text, other->text) == 0) {
        one = skip_other_keys(a, one + 1, counts);
        other = skip_other_keys(b, other + 1, counts);
    }
    return !one && !other;
}

bool pcs_runs_share_table(const struct pcs_run *a, const struct pcs_run *b)
{
    return a->table && b->table && strcmp(a->table, b->table) == 0;
}

bool pcs_key_is_any(const struct pcs_run *, const char *)
{
    return true;
}

bool pcs_key_is_no_seed(const struct pcs_run *, const char *path)
{
    return strcmp(path, "seed") != 0;
}

/* ---- signatures ------------------------------------------------------------------------------ */

void pcs_signature_add(struct pcs_string *signature, const char *text)
{
    pcs_string_add_bytes(signature, text, strlen(text) + 1);
}

static int compare_paths(const void *left, const void *right)
{
    return strcmp(((const struct pcs_yaml_key *)left)->path,
                  ((const struct pcs_yaml_key *)right)->path);
}

/* The keys are sorted, because two sweeps may have the same axes in different orders. */
static void add_keys(struct pcs_string *signature, const struct pcs_run *run,
                     pcs_key_filter *counts)
{
    [[gnu::cleanup(pcs_free)]] struct pcs_yaml_key *keys =
        PCS_NEW(struct pcs_yaml_key, run->cells.items_n);
    size_t n = 0;

    for (const struct pcs_yaml_key *key = skip_other_keys(run, run->cells.items, counts); key;
         key = skip_other_keys(run, key + 1, counts))
        keys[n++] = *key;
    qsort(keys, n, sizeof *keys, compare_paths);
    for (size_t i = 0; i < n; i++) {
        pcs_signature_add(signature, keys[i].path);
        pcs_signature_add(signature, keys[i].text);
    }
}

int pcs_signature_number(struct pcs_string *signature, struct pcs_dictionary *dictionary)
{
    const int number =
        pcs_dictionary_add(dictionary, pcs_string_text(signature), signature->length);

    pcs_string_fini(signature);
    return number;
}

/* ---- groups ---------------------------------------------------------------------------------- */

void pcs_report_groups_add(struct pcs_report_groups *groups, int number, int run)
{
    while (!groups->items || number >= groups->n)
        PCS_PUSH(groups->items, groups->n);
    struct pcs_report_group *group = &groups->items[number];
    *PCS_PUSH(group->members, group->members_n) = run;
}

struct pcs_report_groups pcs_report_divide(const struct pcs_report *report, pcs_key_filter *counts)
{
    [[gnu::cleanup(pcs_dictionary_fini)]] struct pcs_dictionary known = {};
    struct pcs_string signature = {};
    struct pcs_report_groups groups = {};

    for (int i = 0; i < report->runs_n; i++) {
        add_keys(&signature, &report->runs[i], counts);
        pcs_report_groups_add(&groups, pcs_signature_number(&signature, &known), i);
    }
    return groups;
}

void pcs_report_groups_fini(struct pcs_report_groups groups)
{
    for (int i = 0; i < groups.n; i++) {
        free(groups.items[i].members);
        pcs_metrics_fini(&groups.items[i].metrics);
        pcs_string_fini(&groups.items[i].note);
    }
    free(groups.items);
}

struct pcs_report_common pcs_report_common(const struct pcs_report *report,
                                           const struct pcs_report_group *group)
{
    const int *members = group ? group->members : NULL;
    const int n = group ? group->members_n : report->runs_n;
    const struct pcs_summary_row *first = &report->runs[members ? members[0] : 0].summary;
    struct pcs_report_common common = {first->name, first->kind, &first->seed, first->ranks,
                                       first->bytes};

    for (int i = 1; i < n; i++) {
        const struct pcs_summary_row *other = &report->runs[members ? members[i] : i].summary;
        common.name = strcmp(other->name, common.name) == 0 ? common.name : "";
        common.kind = strcmp(other->kind, common.kind) == 0 ? common.kind : "";
        common.seed = other->seed == first->seed ? common.seed : NULL;
        common.ranks = other->ranks == common.ranks ? common.ranks : 0;
        common.bytes = other->bytes == common.bytes ? common.bytes : 0;
    }
    return common;
}
