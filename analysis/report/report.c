/*
 * The runs of a report, and their groups.
 */
#define _GNU_SOURCE /* tdestroy */
#include "analysis/report/report.h"

#include <search.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/report/alike.h"
#include "analysis/report/recordings.h"
#include "analysis/results/run_policy.h"
#include "platforms/simgrid/simgrid_options.h"
#include "sim/base/text/array.h"

void pcs_report_fini(struct pcs_report *report)
{
    for (int i = 0; i < report->runs_n; i++)
        pcs_run_fini(&report->runs[i]);
    pcs_report_groups_fini((struct pcs_report_groups){report->groups, report->groups_n});
    pcs_report_groups_fini((struct pcs_report_groups){report->fits, report->fits_n});
    pcs_quantities_fini(&report->quantities);
    pcs_resamples_fini(&report->resamples);
    pcs_string_fini(&report->mixed);
    free(report->congested);
    free(report->pairs);
    free(report->runs);
    free(report->varied);
}

int pcs_report_add(struct pcs_report *report, const char *path, struct pcs_error *error)
{
    return pcs_runs_read(path, report->options.is_partial_good, &report->runs, &report->runs_n,
                         error);
}

static const char *options_of(const struct pcs_run *run)
{
    return pcs_yaml_text(&run->scenario, PCS_SIMGRID_OPTIONS_KEY, "");
}

static const char *policy_digest_of(const struct pcs_run *run)
{
    return pcs_yaml_text(&run->scenario, PCS_POLICY_DIGEST_KEY, "");
}

/* A run from before a correction and its repetition are two runs. So are two that an earlier
 * release has given one id, although SimGrid's options differed. No id covers a policy's file. */
static int compare_ids(const void *left, const void *right)
{
    const struct pcs_run *a = left, *b = right;
    int order = strcmp(a->run_id, b->run_id);

    order = order != 0 ? order : strcmp(options_of(a), options_of(b));
    order = order != 0 ? order : strcmp(policy_digest_of(a), policy_digest_of(b));
    return order != 0 ? order
                      : (pcs_run_revision(a) > pcs_run_revision(b)) -
                            (pcs_run_revision(a) < pcs_run_revision(b));
}

static int compare_ids_and_machines(const void *left, const void *right)
{
    const struct pcs_run *a = left, *b = right;
    const int order = compare_ids(a, b);

    return order != 0 || !*a->machine || !*b->machine ? order : strcmp(a->machine, b->machine);
}

static bool is_no_seed(const struct pcs_run *run, const char *path)
{
    (void)run;
    return strcmp(path, "seed") != 0;
}

/** Two settings of a sweep can be one scenario, such as the first and the last of one drawn rank.
 */
static bool are_two_settings(const struct pcs_run *a, const struct pcs_run *b)
{
    return pcs_runs_share_table(a, b) && !pcs_runs_are_alike(a, b, is_no_seed);
}

static void keep(void *run)
{
    (void)run;
}

/** The same simulation twice would count twice. @return 0, or -1 with the error filled */
static int check_new(const struct pcs_report *report, int (*compare)(const void *, const void *),
                     struct pcs_error *error)
{
    void *ids = NULL;
    int rc = 0;

    for (const struct pcs_run *run = report->runs; rc == 0 && run < report->runs + report->runs_n;
         run++) {
        struct pcs_run **found =
            (run->is_real && !run->recording) || !run->run_id ? NULL : tsearch(run, &ids, compare);
        if (found && *found != run && !are_two_settings(*found, run))
            rc = pcs_error_set(error, "%s: the same run as %s (%s), expected each run once",
                               run->path, (*found)->path, run->run_id);
    }
    tdestroy(ids, keep);
    return rc;
}

/* ---- groups ------------------------------------------------------------------------------- */

/** Stored scenarios spell a quorum as `drawn` and `arrivals`, or as `candidates` and `trigger`.
 *  @return the value of one of these keys in a run that has the other spelling, or NULL */
static const char *translate_quorum(const struct pcs_yaml_keys *keys, const char *path)
{
    const char *drawn = pcs_yaml_text(keys, "collective.drawn", NULL);
    const char *arrivals = pcs_yaml_text(keys, "collective.arrivals", NULL);
    const char *candidates = pcs_yaml_text(keys, "collective.candidates", NULL);
    const char *trigger = pcs_yaml_text(keys, "collective.trigger", NULL);

    if (strcmp(path, "collective.drawn") == 0)
        return candidates;
    if (strcmp(path, "collective.candidates") == 0)
        return drawn;
    if (strcmp(path, "collective.arrivals") == 0 && trigger)
        return strcmp(trigger, "last") == 0 ? candidates : "1";
    if (strcmp(path, "collective.trigger") == 0 && drawn && arrivals)
        return strcmp(arrivals, "1") == 0 ? "first" : strcmp(arrivals, drawn) == 0 ? "last" : NULL;
    return NULL;
}

const char *pcs_report_key(const struct pcs_run *run, const char *key)
{
    const char *text = pcs_yaml_text(&run->scenario, key, NULL);
    char path[128];

    if (text)
        return text;
    const char *section = strstr(key, "collective.") == key ? "" : "collective.";
    if (snprintf(path, sizeof path, "%s%s", section, key) >= (int)sizeof path)
        return NULL; /* No key of that section is so long. */
    text = pcs_yaml_text(&run->scenario, path, NULL);
    return text ? text : translate_quorum(&run->scenario, path);
}

/** @return 0, or -1 without memory */
static int make_groups(struct pcs_report *report)
{
    const char *by = report->options.by;
    struct pcs_report_groups groups = {0};
    struct pcs_dictionary known = {0};
    struct pcs_signature signature = {0};
    int rc = by ? 0 : pcs_report_divide(report, is_no_seed, &groups);

    for (int i = 0; by && rc == 0 && i < report->runs_n; i++) {
        pcs_signature_add(&signature, report->runs[i].summary.kind);
        pcs_signature_add(&signature, pcs_report_key(&report->runs[i], by));
        pcs_signature_add(&signature,
                          pcs_yaml_text(&report->runs[i].scenario, "network_revision", ""));
        const char *label = pcs_run_policy_label(&report->runs[i]);
        pcs_signature_add(&signature, label ? label : "");
        pcs_signature_add(&signature, policy_digest_of(&report->runs[i]));
        rc = pcs_report_groups_add(&groups, pcs_signature_number(&signature, &known), i);
    }
    report->groups = groups.items;
    report->groups_n = groups.n;
    pcs_signature_fini(&signature);
    pcs_dictionary_fini(&known);
    return rc;
}

/** Collect the keys of @p a that are not so in @p b. @return 1 if there is one, 0, or -1 when out
 * of memory */
static int find_differences(const struct pcs_run *a, const struct pcs_run *b,
                            struct pcs_dictionary *keys)
{
    bool is_found = false;

    for (int i = 0; i < a->scenario.items_n; i++) {
        const struct pcs_yaml_key *key = &a->scenario.items[i];

        if (strcmp(key->path, "seed") == 0 || strcmp(key->path, "name") == 0 ||
            strncmp(key->path, "output.", strlen("output.")) == 0 ||
            !pcs_run_is_setting(a, key->path) ||
            strcmp(pcs_yaml_text(&b->scenario, key->path, ""), key->text) == 0)
            continue;
        is_found = true;
        if (pcs_dictionary_add_text(keys, key->path) < 0)
            return -1;
    }
    return is_found;
}

/** Find the groups in which --by has put different settings. @return 0, or -1 when out of memory */
static int find_mixed_groups(struct pcs_report *report)
{
    struct pcs_dictionary keys = {0};
    int rc = 0;

    for (int g = 0; g < report->groups_n; g++) {
        struct pcs_report_group *group = &report->groups[g];
        const struct pcs_run *first = &report->runs[group->members[0]];
        for (int i = 1; i < group->members_n; i++) {
            const struct pcs_run *other = &report->runs[group->members[i]];
            const int forth = find_differences(first, other, &keys);
            const int back = find_differences(other, first, &keys);
            group->is_mixed |= forth > 0 || back > 0;
            rc = forth < 0 || back < 0 ? -1 : rc;
        }
    }
    for (int i = 0; i < keys.n; i++)
        pcs_string_add(&report->mixed, "%s %s", i > 0 ? "," : "runs of a group also differ in",
                       (const char *)pcs_dictionary_key(&keys, i));
    pcs_dictionary_fini(&keys);
    return report->mixed.failed ? -1 : rc;
}

/* Unless --by made the group, its runs have the same output keys, so the first run decides. */
static int read_congestion(struct pcs_report *report, int g, struct pcs_error *error)
{
    const struct pcs_report_group *group = &report->groups[g];
    struct pcs_congestion congestion = {.runs_n = 0};

    for (int i = 0; i < group->members_n && (i == 0 || congestion.runs_n > 0); i++) {
        if (pcs_congestion_add(&congestion, &report->runs[group->members[i]],
                               &report->options.measure, error) < 0)
            return -1;
    }
    if (congestion.runs_n == 0)
        return 0;
    if (PCS_GROW(report->congested, report->congested_n) < 0)
        return pcs_error_set(error, "out of memory");
    report->congested[report->congested_n++] = (struct pcs_group_congestion){g, congestion};
    return 0;
}

int pcs_report_finish(struct pcs_report *report, struct pcs_error *error)
{
    const char *by = report->options.by;
    const bool compares_machines = check_new(report, compare_ids, error) < 0;
    int rc = check_new(report, compare_ids_and_machines, error);

    for (int i = 0; rc == 0 && i < report->runs_n; i++)
        rc = pcs_run_measure(&report->runs[i], &report->options.measure, error);
    if (rc == 0 &&
        (pcs_report_identify_recordings(report) < 0 || pcs_report_unify_paths(report) < 0 ||
         pcs_report_find_varied(report, compares_machines) < 0 ||
         (report->options.measure.has_all_metrics && pcs_report_fit_latency(report) < 0)))
        return pcs_error_set(error, "out of memory");
    for (int i = 0; rc == 0 && i < report->runs_n; i++) {
        struct pcs_run *run = &report->runs[i];
        if (by && !pcs_report_key(run, by))
            return pcs_error_set(error, "%s: its scenario has no key %s, expected one to group by",
                                 run->path, by);
    }
    if (rc == 0 && (make_groups(report) < 0 || pcs_report_check_data(report) < 0 ||
                    (by && find_mixed_groups(report) < 0)))
        return pcs_error_set(error, "out of memory");
    rc = rc < 0 ? -1 : pcs_report_choose_baseline(report, error);
    for (int g = 0; rc == 0 && g < report->groups_n; g++) {
        if (pcs_report_pool(report, &report->groups[g]) < 0)
            return pcs_error_set(error, "out of memory");
        rc = read_congestion(report, g, error);
    }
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
