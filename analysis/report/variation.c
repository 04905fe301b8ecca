#include "analysis/report/variation.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "analysis/results/stated_chance.h"

/* Sums that were taken in another order differ by less. */
#define ROUNDING 1e-12

static bool is_equal(double a, double b)
{
    return isnan(a) ? isnan(b) : fabs(a - b) <= ROUNDING * fabs(a);
}

static bool have_equal_times(const struct pcs_run *one, const struct pcs_run *other)
{
    const struct pcs_summary_figures *a = &one->summary.figures, *b = &other->summary.figures;

    return is_equal(a->sim_time_s, b->sim_time_s) &&
           is_equal(a->latency_mean_s, b->latency_mean_s) &&
           is_equal(a->throughput_steps_per_s, b->throughput_steps_per_s) &&
           is_equal(a->active_mean, b->active_mean) &&
           is_equal(a->staleness_mean, b->staleness_mean);
}

void pcs_variation_find(const struct pcs_report *report, struct pcs_report_group *group)
{
    group->has_equal_times = group->members_n > 1 && !group->is_mixed;
    for (int i = 1; group->has_equal_times && i < group->members_n; i++)
        group->has_equal_times =
            have_equal_times(&report->runs[group->members[0]], &report->runs[group->members[i]]);
}

bool pcs_variation_is_absent(const struct pcs_report_group *group, const double *values, size_t n)
{
    bool is_absent = group->has_equal_times && n > 1;

    for (size_t i = 1; is_absent && i < n; i++)
        is_absent = is_equal(values[0], values[i]);
    return is_absent;
}

/* Where the results do not say that the delays were fixed, a baseline that never changes does. */
bool pcs_variation_has_fixed_delays(const struct pcs_report *report,
                                    const struct pcs_report_group *group)
{
    const struct pcs_run *first = report->pairs[group->members[0]].baseline;
    bool is_stated = true, is_shown = first && pcs_run_has_data(first);

    if (group->members_n == 1 || group->is_mixed || group->has_equal_times)
        return false;
    for (int i = 0; i < group->members_n; i++) {
        const struct pcs_run *baseline = report->pairs[group->members[i]].baseline;
        is_stated &= report->runs[group->members[i]].has_fixed_delays;
        is_shown = is_shown && baseline && !baseline->is_real && have_equal_times(first, baseline);
    }
    return is_stated || is_shown;
}

static void qualify_all(struct pcs_metrics *metrics, const char *text)
{
    for (int i = 0; i < metrics->items_n; i++) {
        if (!isnan(metrics->items[i].interval.low))
            pcs_interval_qualify(&metrics->items[i].interval, text);
    }
}

static void mark_single_run(const struct pcs_run *run, struct pcs_metrics *metrics)
{
    const char *draw = run->has_steps || run->has_rounds ? pcs_run_single_draw(run) : NULL;

    if (!draw)
        return;
    qualify_all(metrics, "; one draw of ");
    qualify_all(metrics, draw);
}

void pcs_variation_mark_intervals(struct pcs_report *report)
{
    for (int i = 0; i < report->runs_n; i++)
        mark_single_run(&report->runs[i], &report->runs[i].metrics);
    for (int g = 0; g < report->groups_n; g++) {
        struct pcs_report_group *group = &report->groups[g];
        if (group->members_n == 1)
            mark_single_run(&report->runs[group->members[0]], &group->metrics);
        else if (pcs_variation_has_fixed_delays(report, group))
            qualify_all(&group->metrics, "; fixed delays");
    }
}
