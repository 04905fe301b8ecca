/*
 * Speed-up against a baseline: the run of another kind with the same scenario and the same seed.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/report/report.h"

static bool starts_with(const char *path, const char *section)
{
    return strncmp(path, section, strlen(section)) == 0;
}

/** Keys that belong to a kind; what the gradient is does not. Some kinds have costs of their own,
 * and gradients that are more than a size. */
static bool is_of_kind(const char *path)
{
    static const char *const of_gradient[] = {"collective.bytes", "collective.elements",
                                              "collective.type", "collective.buckets"};

    for (size_t i = 0; i < sizeof of_gradient / sizeof *of_gradient; i++) {
        if (strcmp(path, of_gradient[i]) == 0)
            return false;
    }
    return starts_with(path, "collective.") || starts_with(path, "costs.") ||
           starts_with(path, "gradients.");
}

static bool counts(const char *path)
{
    return !is_of_kind(path) && strcmp(path, "name") != 0 && !starts_with(path, "output.");
}

/** @return how many keys of their kinds are the same, such as the schedule; -1 when one is not that
 *          both must have the same of */
static int likeness(const struct pcs_run *a, const struct pcs_run *b)
{
    int n = 0;

    for (int i = 0; i < a->scenario.items_n; i++) {
        const struct pcs_yaml_key *key = &a->scenario.items[i];
        const char *other =
            is_of_kind(key->path) ? pcs_yaml_text(&b->scenario, key->path, NULL) : NULL;
        const bool is_same = other && strcmp(other, key->text) == 0;
        if (other && !is_same && !starts_with(key->path, "collective."))
            return -1;
        n += is_same;
    }
    return n;
}

/** @return the baseline of @p run, that which is most like it, or NULL. @p error is filled when
 * there are two */
static const struct pcs_run *find_baseline(const struct pcs_report *report,
                                           const struct pcs_run *run, struct pcs_error *error)
{
    const struct pcs_run *found = NULL;
    int most = -1;

    for (const struct pcs_run *other = report->runs; other < report->runs + report->runs_n;
         other++) {
        if (strcmp(other->summary.kind, report->baseline) != 0 ||
            !pcs_report_is_alike(run, other, counts))
            continue;
        const int same = likeness(run, other);
        if (same >= 0 && same == most)
            pcs_error_set(error, "%.300s: two baselines: %.300s and %.300s, expected one",
                          run->path, found->path, other->path);
        if (same > most) {
            *error->text = '\0';
            found = other;
            most = same;
        }
    }
    return found;
}

/** Add a speed-up from the ratios of a group's runs to their baselines. */
static void add_speedup(struct pcs_report_group *group, const char *name, double *ratios, size_t n)
{
    double centre;

    if (n == 0)
        return;
    struct pcs_interval interval = pcs_interval_ratio(ratios, n, &centre);
    if (group->is_mixed)
        interval = pcs_interval_none("runs differ in more than the seed");
    if (interval.low <= 1 && interval.high >= 1) {
        const size_t length = strlen(interval.method);
        snprintf(interval.method + length, sizeof interval.method - length,
                 ": no evidence of a difference");
    }
    pcs_metrics_add(&group->metrics, name, "1", centre, interval);
}

/** Compare each run of a group with its baseline. @return 0, or -1 with the error filled */
static int compare(const struct pcs_report *report, struct pcs_report_group *group,
                   struct pcs_error *error)
{
    const size_t members_n = (size_t)group->members_n;
    double *latency = malloc(2 * members_n * sizeof *latency), *speed = latency + members_n;
    size_t latency_n = 0, speed_n = 0;

    if (!latency)
        return pcs_error_set(error, "out of memory");
    *error->text = '\0';
    for (size_t i = 0; i < members_n && !*error->text; i++) {
        const struct pcs_run *run = &report->runs[group->members[i]];
        const struct pcs_run *baseline = find_baseline(report, run, error);
        if (!baseline)
            continue;
        const struct pcs_summary_figures *ours = &run->summary.figures;
        const struct pcs_summary_figures *theirs = &baseline->summary.figures;
        /* comparisons with NAN are false */
        if (ours->latency_mean_s > 0 && theirs->latency_mean_s > 0)
            latency[latency_n++] = theirs->latency_mean_s / ours->latency_mean_s;
        if (ours->throughput_steps_per_s > 0 && theirs->throughput_steps_per_s > 0)
            speed[speed_n++] = ours->throughput_steps_per_s / theirs->throughput_steps_per_s;
    }
    if (!*error->text) {
        add_speedup(group, "speedup_latency", latency, latency_n);
        add_speedup(group, "speedup_throughput", speed, speed_n);
        if (latency_n == 0 && speed_n == 0 && report->options.baseline)
            snprintf(group->note, sizeof group->note,
                     "no run of kind %.60s with the same scenario and seed to compare with",
                     report->baseline);
    }
    free(latency);
    return *error->text ? -1 : 0;
}

static bool has_kind(const struct pcs_report *report, const char *kind)
{
    for (int i = 0; i < report->runs_n; i++) {
        if (strcmp(report->runs[i].summary.kind, kind) == 0)
            return true;
    }
    return false;
}

int pcs_report_compare(struct pcs_report *report, struct pcs_error *error)
{
    const char *asked = report->options.baseline;

    report->baseline = asked                      ? asked
                       : has_kind(report, "sync") ? "sync"
                       : has_kind(report, "mpi")  ? "mpi"
                                                  : NULL;
    if (asked && !has_kind(report, asked))
        return pcs_error_set(
            error, "no run of kind %.100s among the folders, expected one to compare with", asked);
    for (int i = 0; report->baseline && i < report->groups_n; i++) {
        struct pcs_report_group *group = &report->groups[i];
        if (strcmp(pcs_report_common(report, group).kind, report->baseline) != 0 &&
            compare(report, group, error) < 0 && asked)
            return -1;
    }
    return 0;
}
