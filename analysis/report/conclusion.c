/*
 * The rows from which a report's verdict follows, in an order that does not depend on the input.
 */
#define _GNU_SOURCE /* qsort_r */
#include <stdlib.h>

#include "analysis/report/speedup_basis.h"
#include "analysis/results/run_recording.h"
#include "analysis/results/scenario_values.h"

/* A target loss ends each seed after another number of steps. */
static uint32_t planned_steps(const struct pcs_run *run)
{
    return (uint32_t)fmin(fmax(pcs_run_number(run, "steps"), run->summary.steps), UINT32_MAX);
}

static bool has_remark(const struct pcs_report *report, const struct pcs_report_group *group,
                       enum pcs_program_remark remark)
{
    for (int i = 0; i < group->members_n; i++) {
        if (pcs_run_has_remark(&report->runs[group->members[i]], remark) ||
            pcs_run_has_remark(report->pairs[group->members[i]].baseline, remark))
            return true;
    }
    return false;
}

bool pcs_report_has_mistake(const struct pcs_report *report, const struct pcs_report_group *group)
{
    return has_remark(report, group, PCS_REMARK_NO_COMPUTE) ||
           has_remark(report, group, PCS_REMARK_REFUSED_CALLS) ||
           has_remark(report, group, PCS_REMARK_UNCLEAR_LOOP) ||
           has_remark(report, group, PCS_REMARK_IGNORES_NEXT);
}

static struct pcs_verdict_row row_of(const struct pcs_report *report,
                                     const struct pcs_speedup_basis *basis, int number)
{
    const struct pcs_report_group *group = &report->groups[number];
    const struct pcs_evidence evidence = pcs_report_evidence(report, group);
    const struct pcs_metric *speedup =
        pcs_caveats_find(&evidence, PCS_CAVEAT_VOIDING) || pcs_report_has_mistake(report, group)
            ? NULL
            : pcs_metrics_find(&group->metrics, basis->metric);
    const struct pcs_metric *seeming = pcs_metrics_find(
        &group->metrics,
        basis->subject == PCS_SPEEDUP_LATENCY ? basis->metric : "speedup_throughput");
    const struct pcs_run *first = &report->runs[group->members[0]],
                         *baseline = report->pairs[group->members[0]].baseline;
    const int paired = pcs_report_count_pairs(report, group);

    return (struct pcs_verdict_row){
        .number = number,
        .kind = first->summary.kind,
        .speedup = speedup ? speedup->value : (double)NAN,
        .low = speedup ? speedup->interval.low : (double)NAN,
        .high = speedup ? speedup->interval.high : (double)NAN,
        .seeming = seeming ? seeming->value : (double)NAN,
        .is_unpaired = paired < (group->is_mixed ? group->members_n : 1),
        .has_other_buckets = group->with_other_buckets,
        .is_tentative = paired == 1 || group->is_mixed ||
                        pcs_caveat_weigh(PCS_CAVEAT_SHORT_RUN, &evidence) != PCS_CAVEAT_SILENT,
        .steps = planned_steps(baseline ? baseline : first)};
}

static int compare_rows(const void *left, const void *right, void *context)
{
    const struct pcs_report *report = context;
    const struct pcs_verdict_row *a = left, *b = right;

    return pcs_report_compare_runs(report, report->groups[a->number].members[0],
                                   report->groups[b->number].members[0]);
}

int pcs_report_conclude(struct pcs_report *report)
{
    const struct pcs_speedup_basis basis = pcs_report_speedup_basis(report);
    struct pcs_verdict_row *rows = calloc((size_t)report->groups_n, sizeof *rows);
    int n = 0;

    if (!rows)
        return -1;
    for (int g = 0; report->baseline && g < report->groups_n; g++) {
        if (!pcs_report_is_baseline(report, &report->groups[g]))
            rows[n++] = row_of(report, &basis, g);
    }
    qsort_r(rows, (size_t)n, sizeof *rows, compare_rows, report);
    report->verdict = pcs_verdict_find(rows, n);
    free(rows);
    return 0;
}
