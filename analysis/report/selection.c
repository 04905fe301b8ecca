/*
 * Narrowing a report to the runs that its user has selected, and their baselines.
 */
#include <stdlib.h>

#include "analysis/report/report.h"

static void keep_baselines(const struct pcs_report *report, bool *stays)
{
    for (int i = 0; i < report->runs_n; i++) {
        if (stays[i] && report->pairs[i].baseline)
            stays[report->pairs[i].baseline - report->runs] = true;
    }
}

static void drop_others(struct pcs_report *report, const bool *stays)
{
    int n = 0;

    for (int i = 0; i < report->runs_n; i++) {
        if (stays[i])
            report->runs[n++] = report->runs[i];
        else
            pcs_run_fini(&report->runs[i]);
    }
    report->runs_n = n;
}

int pcs_report_select(struct pcs_report *report, struct pcs_error *error)
{
    bool *stays = calloc((size_t)report->runs_n, sizeof *stays);

    if (!stays)
        return pcs_error_set(error, "out of memory");
    const int rc = report->options.select(report, stays, error);
    if (rc == 0) {
        keep_baselines(report, stays);
        pcs_report_forget_order(report);
        drop_others(report, stays);
    }
    free(stays);
    return rc;
}
