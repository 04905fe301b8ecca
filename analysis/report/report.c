/*
 * The runs of a report, and their groups.
 */
#define _GNU_SOURCE /* tdestroy */
#include "analysis/report/report.h"

#include <search.h>
#include <stdlib.h>
#include <string.h>

#include <gsl/gsl_statistics_double.h>

#include "sim/text/array.h"

void pcs_report_fini(struct pcs_report *report)
{
    for (int i = 0; i < report->runs_n; i++)
        pcs_run_fini(&report->runs[i]);
    for (int i = 0; i < report->groups_n; i++) {
        free(report->groups[i].members);
        pcs_metrics_fini(&report->groups[i].metrics);
    }
    free(report->runs);
    free(report->groups);
}

int pcs_report_add(struct pcs_report *report, const char *path, struct pcs_error *error)
{
    const struct pcs_report_options *options = &report->options;
    int i = report->runs_n;

    if (pcs_runs_read(path, options->is_partial_good, &report->runs, &report->runs_n, error) < 0)
        return -1;
    for (; i < report->runs_n; i++) {
        if (pcs_run_measure(&report->runs[i], options->has_details, error) < 0)
            return -1;
    }
    return 0;
}

static int compare_ids(const void *left, const void *right)
{
    const struct pcs_run *a = left, *b = right;

    return strcmp(a->run_id, b->run_id);
}

static void keep(void *run)
{
    (void)run;
}

/** The same simulation twice would count twice. @return 0, or -1 with the error filled */
static int check_new(const struct pcs_report *report, struct pcs_error *error)
{
    void *ids = NULL;
    int rc = 0;

    for (const struct pcs_run *run = report->runs; rc == 0 && run < report->runs + report->runs_n;
         run++) {
        struct pcs_run **found = run->is_real ? NULL : tsearch(run, &ids, compare_ids);
        if (found && *found != run)
            rc = pcs_error_set(error, "%.400s: the same run as %.400s (%s), expected each run once",
                               run->path, (*found)->path, run->run_id);
    }
    tdestroy(ids, keep);
    return rc;
}

/* ---- groups ------------------------------------------------------------------------------- */

const char *pcs_report_key(const struct pcs_run *run, const char *key)
{
    const char *text = pcs_yaml_text(&run->scenario, key, NULL);
    char path[128];

    snprintf(path, sizeof path, "collective.%.100s", key);
    return text ? text : pcs_yaml_text(&run->scenario, path, NULL);
}

/* Scenarios have their keys in one order. */
bool pcs_report_is_alike(const struct pcs_run *a, const struct pcs_run *b,
                         bool (*counts)(const char *path))
{
    const struct pcs_yaml_key *one = a->scenario.items, *other = b->scenario.items;
    const struct pcs_yaml_key *one_end = one + a->scenario.items_n;
    const struct pcs_yaml_key *other_end = other + b->scenario.items_n;

    for (;; one++, other++) {
        while (one < one_end && !counts(one->path))
            one++;
        while (other < other_end && !counts(other->path))
            other++;
        if (one == one_end || other == other_end)
            return one == one_end && other == other_end;
        if (strcmp(one->path, other->path) != 0 || strcmp(one->text, other->text) != 0)
            return false;
    }
}

static bool is_no_seed(const char *path)
{
    return strcmp(path, "seed") != 0;
}

/** Add a run to its group. @return 0, or -1 without memory */
static int add_to_group(struct pcs_report *report, int number)
{
    const struct pcs_run *run = &report->runs[number];
    const char *by = report->options.by;
    struct pcs_report_group *group = report->groups;

    for (; group < report->groups + report->groups_n; group++) {
        const struct pcs_run *first = &report->runs[group->members[0]];
        if (by ? strcmp(first->summary.kind, run->summary.kind) == 0 &&
                     strcmp(pcs_report_key(first, by), pcs_report_key(run, by)) == 0
               : pcs_report_is_alike(first, run, is_no_seed))
            break;
    }
    if (group == report->groups + report->groups_n) {
        if (PCS_GROW(report->groups, report->groups_n) < 0)
            return -1;
        group = &report->groups[report->groups_n++];
        *group = (struct pcs_report_group){.members = NULL};
    }
    if (PCS_GROW(group->members, group->members_n) < 0)
        return -1;
    group->members[group->members_n++] = number;
    return 0;
}

/** Name the keys of @p a that are not so in @p b, each once. @return whether there is one */
static bool find_differences(const struct pcs_run *a, const struct pcs_run *b, char mixed[512])
{
    bool is_found = false;

    for (int i = 0; i < a->scenario.items_n; i++) {
        const struct pcs_yaml_key *key = &a->scenario.items[i];
        const size_t length = strlen(mixed);
        char name[128];

        if (strcmp(key->path, "seed") == 0 || strcmp(key->path, "name") == 0 ||
            strncmp(key->path, "output.", strlen("output.")) == 0 ||
            strcmp(pcs_yaml_text(&b->scenario, key->path, ""), key->text) == 0)
            continue;
        is_found = true;
        snprintf(name, sizeof name, " %s,", key->path);
        if (!strstr(mixed, name))
            snprintf(mixed + length, 512 - length, "%s%s",
                     length ? "" : "runs of a group also differ in", name);
    }
    return is_found;
}

/** @return 0, or -1 without memory */
static int make_means(const struct pcs_report *report, struct pcs_report_group *group)
{
    const struct pcs_metrics *first = &report->runs[group->members[0]].metrics;
    const size_t n = (size_t)group->members_n;
    double *values = malloc(n * sizeof *values);

    for (int i = 0; values && i < first->items_n; i++) {
        const struct pcs_metric *metric = &first->items[i], *of_run = metric;
        for (size_t m = 0; m < n && of_run; m++) {
            of_run = pcs_metrics_find(&report->runs[group->members[m]].metrics, metric->name);
            values[m] = of_run ? of_run->value : 0;
        }
        if (!of_run || metric->is_part)
            continue;
        pcs_metrics_add(&group->metrics, metric->name, metric->unit, gsl_stats_mean(values, 1, n),
                        n == 1            ? metric->interval
                        : group->is_mixed ? pcs_interval_none("runs differ in more than the seed")
                                          : pcs_interval_seeds(values, n));
    }
    const bool has_memory = values && !group->metrics.failed;
    free(values);
    return has_memory ? 0 : -1;
}

int pcs_report_finish(struct pcs_report *report, struct pcs_error *error)
{
    const char *by = report->options.by;
    int real_n = 0, rc = check_new(report, error);

    for (int i = 0; i < report->runs_n; i++)
        real_n += report->runs[i].is_real;
    for (int i = 0; rc == 0 && i < report->runs_n; i++) {
        struct pcs_run *run = &report->runs[i];
        if (by && !pcs_report_key(run, by))
            return pcs_error_set(error,
                                 "%.400s: its scenario has no key %.100s, expected one to group by",
                                 run->path, by);
        /* Real runs differ from simulated ones as if by a key. */
        if ((real_n > 0 && pcs_yaml_keys_add(&run->scenario, "machine",
                                             run->is_real ? "mpi" : "simulated") < 0) ||
            add_to_group(report, i) < 0)
            return pcs_error_set(error, "out of memory");
    }
    for (int g = 0; rc == 0 && g < report->groups_n; g++) {
        struct pcs_report_group *group = &report->groups[g];
        const struct pcs_run *first = &report->runs[group->members[0]];
        for (int i = 1; by && i < group->members_n; i++) {
            const struct pcs_run *other = &report->runs[group->members[i]];
            group->is_mixed |= find_differences(first, other, report->mixed);
            group->is_mixed |= find_differences(other, first, report->mixed);
        }
        if (make_means(report, group) < 0)
            return pcs_error_set(error, "out of memory");
    }
    if (*report->mixed)
        report->mixed[strlen(report->mixed) - 1] = '\0'; /* the last comma */
    return rc < 0 ? -1 : pcs_report_compare(report, error);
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
