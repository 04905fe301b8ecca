#include "analysis/charts/chart.h"

#include <math.h>
#include <stdlib.h>

#include <gsl/gsl_sort_double.h>
#include <string.h>

#include "analysis/charts/baseline_levels.h"
#include "analysis/report/speedup_basis.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/compare.h"

/* The bars of one value fill this share of the distance between two values. */
#define CLUSTER_WIDTH 0.8

/* These metrics grow with the length of a run. */
static const char *const totals[] = {"bytes_sent", "messages", "sim_time_s",
                                     "lost",       "skipped",  NULL};

const struct pcs_chart_type pcs_chart_types[] = {
    {"step-time", "step_time_s", "step time", false, "Step time"},
    {"throughput", "throughput_steps_per_s", "throughput", false, "Throughput of the median rank"},
    {"latency", "latency_mean_s", "call latency", false, "Mean call latency"},
    {"staleness", "staleness_mean", "mean staleness", false, "Mean staleness"},
    {"on-time", "on_time_share", "share on time", false, "Share of the gradients that are on time"},
    {"active", "active_mean", "on time per round", false, "Mean number of ranks on time"},
    {"final-loss", "loss_final", "final loss", false, "Loss at the end of training"},
    {"speedup-latency", "speedup_latency", "speedup of call latency", true,
     "Speedup of call latency"},
    {"speedup-throughput", "speedup_throughput", "speedup of throughput", true,
     "Speedup of the median rank"},
    {"goodput", "goodput", "goodput", false, "Goodput"},
    {"speedup-goodput", "speedup_goodput", "speedup of goodput", true, "Speedup of goodput"},
    {"time-to-target", "time_to_target_s", "time to the target loss", false,
     "Time to the target loss"},
    {"bytes-sent", "bytes_sent", "bytes sent", false, "Bytes sent by all ranks in a run"},
    {.name = NULL},
};

struct pcs_chart_type pcs_chart_type_of(const char *metric, struct pcs_string *label)
{
    for (const struct pcs_chart_type *type = pcs_chart_types; type->name; type++) {
        if (strcmp(type->metric, metric) == 0)
            return *type;
    }
    const bool is_speedup = strcmp(metric, "speedup_time_to_target") == 0;
    pcs_string_set(label, "%s", is_speedup ? "speedup to the target loss" : "");
    for (const char *c = metric; !is_speedup && *c && strcmp(c, "_s") != 0; c++)
        pcs_string_add(label, "%c", *c == '_' ? ' ' : *c);
    return (struct pcs_chart_type){metric, metric, pcs_string_text(label), is_speedup, ""};
}

static int compare_points(const void *left, const void *right)
{
    const struct pcs_chart_point *a = left, *b = right;

    if (a->panel != b->panel)
        return a->panel - b->panel;
    if (a->series != b->series)
        return a->series - b->series;
    return a->x < b->x ? -1 : a->x > b->x ? 1 : a->group - b->group;
}

/** Order bars whose x is the number of their value by cluster, and in a cluster by series. */
static int compare_bars(const void *left, const void *right)
{
    const struct pcs_chart_point *a = left, *b = right;

    if (a->panel == b->panel && a->x != b->x)
        return a->x < b->x ? -1 : 1;
    return compare_points(left, right);
}

static int cluster_size(const struct pcs_chart *chart, int first)
{
    const struct pcs_chart_point *bars = &chart->points[first];
    int n = 1;

    while (first + n < chart->points_n && bars[n].panel == bars->panel && bars[n].x == bars->x)
        n++;
    return n;
}

/** The bars of value number i are centred on i + 1. */
static void place_bars(struct pcs_chart *chart)
{
    for (int i = 0; i < chart->points_n; i++)
        chart->points[i].x = chart->layout->x.level_of[chart->points[i].group] + 1;
    qsort(chart->points, (size_t)chart->points_n, sizeof *chart->points, compare_bars);
    chart->bar_width = CLUSTER_WIDTH;
    for (int first = 0, n; first < chart->points_n; first += n) {
        n = cluster_size(chart, first);
        chart->bar_width = fmin(chart->bar_width, CLUSTER_WIDTH / n);
    }
    for (int first = 0, n; first < chart->points_n; first += n) {
        n = cluster_size(chart, first);
        for (int i = 0; i < n; i++)
            chart->points[first + i].x += (i - (n - 1) / 2.0) * chart->bar_width;
    }
}

/** A speedup without an x takes that of a baseline that changes along the axis. */
static void place_at_baselines(struct pcs_chart *chart)
{
    const struct pcs_dimension *x = &chart->layout->x;
    int *levels = pcs_baseline_levels_create(chart->layout->report, x, NULL);

    for (int i = 0; i < chart->points_n; i++) {
        struct pcs_chart_point *point = &chart->points[i];
        if (isnan(point->x) && levels[point->group] != PCS_ANY_LEVEL)
            point->x = x->levels[levels[point->group]].number;
    }
    free(levels);
}

static void sort_x_values(struct pcs_chart *chart)
{
    const struct pcs_dimension *x = &chart->layout->x;

    for (int i = 0; i < x->levels_n; i++) {
        if (!isnan(x->levels[i].number))
            chart->x_values[chart->x_values_n++] = x->levels[i].number;
    }
    gsl_sort(chart->x_values, 1, (size_t)chart->x_values_n);
}

/** Among bars, a baseline without one would read as 0. Curves have a line at 1 instead, but the
 *  value of a key can be a point on them. */
static const struct pcs_metric *metric_of(const struct pcs_chart *chart,
                                          const struct pcs_report_group *group)
{
    static const struct pcs_metric one = {
        .unit = "1", .value = 1, .interval = {.low = NAN, .high = NAN}};

    if (chart->type->is_speedup &&
        (chart->layout->x.scale == PCS_SCALE_NAMES || chart->layout->report->baseline_key) &&
        pcs_report_is_baseline(chart->layout->report, group))
        return isnan(pcs_baseline_speedup(group, chart->type->metric)) ? NULL : &one;
    return pcs_metrics_find(&group->metrics, chart->type->metric);
}

/** The time to the target is a mean over only the runs that reached it. */
static bool is_voided(const struct pcs_chart *chart, const struct pcs_report_group *group)
{
    if (strcmp(chart->type->metric, "time_to_target_s") == 0)
        return pcs_metrics_value(&group->metrics, "target_missed") > 0;
    return chart->type->is_speedup && !pcs_report_is_baseline(chart->layout->report, group) &&
           pcs_report_caveats(chart->layout->report, group, PCS_CAVEAT_VOIDING);
}

void pcs_chart_init(struct pcs_chart *chart, const struct pcs_chart_type *type,
                    const struct pcs_chart_layout *layout)
{
    const struct pcs_report *report = layout->report;
    struct pcs_chart_point *points = PCS_NEW(struct pcs_chart_point, report->groups_n);

    *chart = (struct pcs_chart){.type = type,
                                .layout = layout,
                                .points = points,
                                .has_series = PCS_NEW(bool, layout->series.n),
                                .x_values = PCS_NEW(double, layout->x.levels_n)};
    if (!pcs_report_has_metric(report, type->metric))
        return;
    chart->shows_steps = pcs_is_among(type->metric, totals) && report->has_unequal_steps;
    sort_x_values(chart);
    for (int g = 0; g < report->groups_n; g++) {
        const struct pcs_metric *metric = metric_of(chart, &report->groups[g]);
        if (!metric || !isfinite(metric->value))
            chart->missing_n +=
                !type->is_speedup || !pcs_report_is_baseline(report, &report->groups[g]);
        else
            points[chart->points_n++] = (struct pcs_chart_point){
                .group = g,
                .panel = layout->panels.of[g],
                .series = layout->series.of[g],
                .x = pcs_dimension_level(&layout->x, g)->number,
                .metric = metric,
                .is_voided = is_voided(chart, &report->groups[g]),
            };
    }
    if (layout->x.scale == PCS_SCALE_NAMES)
        place_bars(chart);
    else if (type->is_speedup)
        place_at_baselines(chart);
    qsort(points, (size_t)chart->points_n, sizeof *points, compare_points);
    for (int i = 0, line = 0; i < chart->points_n; i++) {
        chart->panels_n += i == 0 || points[i].panel != points[i - 1].panel;
        chart->has_values |= points[i].metric->value != 0;
        line += i == 0 || points[i].panel != points[i - 1].panel ||
                points[i].series != points[i - 1].series;
        points[i].line = line;
        chart->has_series[points[i].series] = true;
        chart->has_voided |= points[i].is_voided;
    }
}

void pcs_chart_fini(struct pcs_chart *chart)
{
    free(chart->points);
    free(chart->has_series);
    free(chart->x_values);
    *chart = (struct pcs_chart){};
}

int pcs_chart_panel_size(const struct pcs_chart *chart, int first)
{
    int end = first + 1;

    while (end < chart->points_n && chart->points[end].panel == chart->points[first].panel)
        end++;
    return end - first;
}

/* ---- data --------------------------------------------------------------------------------- */

void pcs_chart_end_row(const struct pcs_report *report, const struct pcs_report_group *group,
                       FILE *out)
{
    for (int k = 0; k < report->varied_n; k++) {
        const char *key = report->varied[k];
        pcs_rows_put_text(group ? pcs_report_common_value(report, group, key) : key, out);
    }
    pcs_report_end_row(report, group, out);
}

void pcs_chart_write_data(const struct pcs_chart *chart, FILE *out)
{
    const struct pcs_chart_layout *layout = chart->layout;
    const struct pcs_report *report = layout->report;

    fputs("line,x,value,ci_low,ci_high,runs,metric,unit,series,panel", out);
    pcs_chart_end_row(report, NULL, out);
    for (int i = 0; i < chart->points_n; i++) {
        const struct pcs_chart_point *point = &chart->points[i];
        const struct pcs_report_group *group = &report->groups[point->group];
        const struct pcs_metric *metric = point->metric;
        fprintf(out, "%d", point->line);
        pcs_rows_put_numbers(
            (double[]){point->x, metric->value, metric->interval.low, metric->interval.high}, 4,
            out);
        fprintf(out, ",%d,%s,%s", group->members_n, chart->type->metric,
                pcs_report_csv_unit(report, group, metric));
        pcs_rows_put_text(pcs_string_text(&layout->series.labels[point->group]), out);
        pcs_rows_put_text(pcs_string_text(&layout->panels.labels[point->group]), out);
        pcs_chart_end_row(report, group, out);
    }
}
