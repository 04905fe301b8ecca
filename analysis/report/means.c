/*
 * The metrics of a group: means, rates and extremes over its runs, with their intervals.
 */
#include <math.h>
#include <string.h>

#include <gsl/gsl_cdf.h>
#include <gsl/gsl_statistics_double.h>

#include "analysis/report/effort.h"
#include "analysis/report/report.h"
#include "analysis/report/variation.h"
#include "analysis/results/run_servers.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/compare.h"

#define TIME_TO_TARGET "time_to_target_s"
#define TARGET_MISSED "target_missed"

/** Collect a metric's value in each run of a group. @return false if a run lacks it */
static bool collect(const struct pcs_report *report, const struct pcs_report_group *group,
                    const char *name, double *values)
{
    for (int i = 0; i < group->members_n; i++) {
        const struct pcs_metric *metric =
            pcs_metrics_find(&report->runs[group->members[i]].metrics, name);
        if (!metric)
            return false;
        values[i] = metric->value;
    }
    return true;
}

static void add_mean(struct pcs_report *report, struct pcs_report_group *group,
                     const struct pcs_metric *metric, const double *values, size_t n)
{
    const double greatest = gsl_stats_max(values, 1, n);

    if (isinf(greatest))
        pcs_metrics_add(&group->metrics, metric->name, metric->unit, greatest,
                        pcs_interval_none("a run has diverged"));
    else if (pcs_variation_is_absent(group, values, n))
        pcs_metrics_add(&group->metrics, metric->name, metric->unit, gsl_stats_mean(values, 1, n),
                        pcs_interval_none(PCS_VARIATION_ABSENT));
    else
        pcs_metrics_add(&group->metrics, metric->name, metric->unit, gsl_stats_mean(values, 1, n),
                        group->is_mixed ? pcs_interval_none("runs differ in more than the seed")
                                        : pcs_interval_seeds(values, n, &report->resamples));
}

static bool is_rate(const struct pcs_metric *metric)
{
    return strcmp(metric->unit, "steps/s") == 0 || strcmp(metric->unit, "gradients/s") == 0;
}

static void add_rate(const struct pcs_report *report, struct pcs_report_group *group,
                     const struct pcs_metric *metric, const double *rates)
{
    const size_t n = (size_t)group->members_n;
    [[gnu::cleanup(pcs_free)]] struct pcs_effort *efforts = PCS_NEW(struct pcs_effort, n);
    double rate = NAN;

    for (size_t i = 0; i < n; i++) {
        const struct pcs_run *run = &report->runs[group->members[i]];
        efforts[i] = strcmp(metric->name, "goodput") == 0 ? pcs_effort_of_goodput(run)
                                                          : pcs_effort_of_steps(rates[i]);
    }
    const struct pcs_interval interval = pcs_interval_rate(efforts, NULL, n, &rate);
    pcs_metrics_add(&group->metrics, metric->name, metric->unit, rate, interval);
}

static const char *const maxima[] = {"staleness_max", "lag_max", "latency_max_s",
                                     "weights_distance_max", NULL};

static void pool(struct pcs_report *report, struct pcs_report_group *group,
                 const struct pcs_metric *metric, const double *values)
{
    const size_t n = (size_t)group->members_n;
    const bool is_common = gsl_stats_min(values, 1, n) == gsl_stats_max(values, 1, n);

    if (n == 1 || (metric->pooling == PCS_POOLING_COMMON && is_common))
        pcs_metrics_add(&group->metrics, metric->name, metric->unit, metric->value,
                        metric->interval);
    else if (pcs_is_among(metric->name, maxima))
        pcs_metrics_add(&group->metrics, metric->name, metric->unit, gsl_stats_max(values, 1, n),
                        pcs_interval_none("greatest value of the runs"));
    else if (strcmp(metric->name, "active_min") == 0)
        pcs_metrics_add(&group->metrics, metric->name, metric->unit, gsl_stats_min(values, 1, n),
                        pcs_interval_none("least value of the runs"));
    else if (is_rate(metric) && !is_common && !group->is_mixed &&
             !pcs_variation_is_absent(group, values, n))
        add_rate(report, group, metric, values);
    else if (metric->pooling == PCS_POOLING_MEAN)
        add_mean(report, group, metric, values, n);
}

/** The time to the target is a mean over the runs that reached it, and the others are counted. */
static void pool_target(struct pcs_report *report, struct pcs_report_group *group, double *times_s)
{
    const struct pcs_metric time = {.name = TIME_TO_TARGET, .unit = "s"};
    size_t reached = 0;
    int missed = 0;
    char method[32];

    for (int i = 0; i < group->members_n; i++) {
        const struct pcs_summary_figures *figures =
            &report->runs[group->members[i]].summary.figures;
        missed += figures->target_missed > 0;
        if (!isnan(figures->time_to_target_s))
            times_s[reached++] = figures->time_to_target_s;
    }
    if (reached > 0)
        add_mean(report, group, &time, times_s, reached);
    snprintf(method, sizeof method, "count of %d runs", (int)reached + missed);
    if (reached > 0 || missed > 0)
        pcs_metrics_add(&group->metrics, TARGET_MISSED, "runs", missed, pcs_interval_none(method));
}

/** A sum of independent chi-square statistics has a chi-square distribution again. */
static void pool_arrival_tests(const struct pcs_report *report, struct pcs_report_group *group,
                               double *values)
{
    const int n = group->members_n;
    char method[96];

    if (n == 1 || group->is_mixed || !collect(report, group, "arrived_degrees", values))
        return;
    const double degrees = n * gsl_stats_mean(values, 1, (size_t)n);
    collect(report, group, "arrived_chi_square", values);
    const double statistic = n * gsl_stats_mean(values, 1, (size_t)n);
    snprintf(method, sizeof method, "chi-square with %.0f degrees over %d runs", degrees, n);
    pcs_metrics_add(&group->metrics, "arrived_p_value", "1", gsl_cdf_chisq_Q(statistic, degrees),
                    pcs_interval_none(method));
}

void pcs_report_pool(struct pcs_report *report, struct pcs_report_group *group)
{
    const struct pcs_metrics *first = &report->runs[group->members[0]].metrics;
    [[gnu::cleanup(pcs_free)]] double *values = PCS_NEW(double, group->members_n);

    pcs_variation_find(report, group);
    for (const struct pcs_metric *metric = first->items; metric < first->items + first->items_n;
         metric++) {
        if (!metric->is_part && strcmp(metric->name, TIME_TO_TARGET) != 0 &&
            strcmp(metric->name, TARGET_MISSED) != 0 &&
            collect(report, group, metric->name, values))
            pool(report, group, metric, values);
    }
    pool_target(report, group, values);
    pool_arrival_tests(report, group, values);
}

double pcs_report_mean_steps(const struct pcs_report *report, const struct pcs_report_group *group)
{
    double sum = 0;

    for (int i = 0; i < group->members_n; i++)
        sum += pcs_run_stated_steps(&report->runs[group->members[i]]);
    return sum / group->members_n;
}
