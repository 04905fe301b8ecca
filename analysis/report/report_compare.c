/*
 * Speed-up against a baseline: the ratio of two rates over the paired seeds.
 */
#include <math.h>
#include <stdlib.h>

#include "analysis/report/effort.h"
#include "analysis/report/report.h"
#include "analysis/report/speedup_basis.h"
#include "analysis/report/variation.h"
#include "sim/base/text/allocate.h"

static struct pcs_effort of_calls(const struct pcs_run *run)
{
    return (struct pcs_effort){1, run->summary.figures.latency_mean_s};
}

static struct pcs_effort of_median_rank(const struct pcs_run *run)
{
    return pcs_effort_of_steps(run->summary.figures.throughput_steps_per_s);
}

static struct pcs_effort of_target(const struct pcs_run *run)
{
    return (struct pcs_effort){1, run->summary.figures.time_to_target_s};
}

static const struct speedup {
    const char *name;
    struct pcs_effort (*effort)(const struct pcs_run *run);
} speedups[] = {{"speedup_latency", of_calls},
                {"speedup_throughput", of_median_rank},
                {"speedup_goodput", pcs_effort_of_goodput},
                {"speedup_time_to_target", of_target}};

double pcs_report_rate(const struct pcs_report *report, const struct pcs_report_group *group,
                       const char *speedup)
{
    const struct speedup *row = speedups;
    struct pcs_effort sum = {0, 0};

    while (strcmp(row->name, speedup) != 0)
        row++;
    for (int i = 0; i < group->members_n; i++) {
        const struct pcs_run *run = &report->runs[group->members[i]];
        struct pcs_effort one = row->effort(run);
        if (row->effort == of_target && run->summary.figures.target_missed > 0)
            one.time_s = run->summary.figures.sim_time_s;
        if (isfinite(one.work + one.time_s))
            sum = (struct pcs_effort){sum.work + one.work, sum.time_s + one.time_s};
    }
    return sum.work / sum.time_s;
}

/** The runs of a group whose rate is known, as is that of their baseline. */
struct pairs {
    struct pcs_effort *own, *other;
    double *ratios;
    size_t n;
};

/* If the baseline has missed its target, the other seeds are only those on which it was fast. */
static void collect(const struct pcs_report *report, const struct pcs_report_group *group,
                    const struct speedup *speedup, struct pairs *pairs)
{
    pairs->n = 0;
    for (int i = 0; i < group->members_n; i++) {
        const struct pcs_run *baseline = report->pairs[group->members[i]].baseline;
        if (!baseline)
            continue;
        if (speedup->effort == of_target && baseline->summary.figures.target_missed > 0) {
            pairs->n = 0;
            return;
        }
        const struct pcs_effort own = pairs->own[pairs->n] =
            speedup->effort(&report->runs[group->members[i]]);
        const struct pcs_effort other = pairs->other[pairs->n] = speedup->effort(baseline);
        const double ratio = pairs->ratios[pairs->n] =
            (own.work / own.time_s) / (other.work / other.time_s);
        pairs->n += other.time_s > 0 && isfinite(ratio);
    }
}

static double geometric_mean(const double *values, size_t n)
{
    double sum = 0;

    for (size_t i = 0; i < n; i++)
        sum += log(values[i]);
    return exp(sum / (double)n);
}

static void add_speedup(struct pcs_report_group *group, const char *name, const struct pairs *pairs)
{
    double centre;
    struct pcs_interval interval = pcs_interval_rate(pairs->own, pairs->other, pairs->n, &centre);

    if (pcs_variation_is_absent(group, pairs->ratios, pairs->n))
        interval = pcs_interval_none(PCS_VARIATION_ABSENT);
    if (group->is_mixed) { /* The slowest of different jobs would decide their total time. */
        centre = geometric_mean(pairs->ratios, pairs->n);
        interval = pcs_interval_none("runs differ in more than the seed");
    }
    if (interval.low <= 1 && interval.high >= 1)
        pcs_interval_qualify(&interval, ": no evidence of a difference");
    if (group->with_other_buckets)
        pcs_interval_qualify(&interval, "; other buckets");
    if (centre > 0)
        pcs_metrics_add(&group->metrics, name, "1", centre, interval);
}

void pcs_report_compare(struct pcs_report *report, struct pcs_report_group *group)
{
    const size_t n = (size_t)group->members_n;
    const int paired = pcs_report_count_pairs(report, group);

    if (paired == 0)
        return;
    struct pairs pairs = {PCS_NEW(struct pcs_effort, n), PCS_NEW(struct pcs_effort, n),
                          PCS_NEW(double, n), 0};
    for (size_t s = 0; s < sizeof speedups / sizeof *speedups; s++) {
        collect(report, group, &speedups[s], &pairs);
        if (pairs.n > 0)
            add_speedup(group, speedups[s].name, &pairs);
    }
    if (paired < group->members_n)
        pcs_string_set(
            &group->note,
            "a speedup of %s uses only %d of its %d runs, because the others have no baseline",
            report->runs[group->members[0]].summary.kind, paired, group->members_n);
    free(pairs.own);
    free(pairs.other);
    free(pairs.ratios);
}
