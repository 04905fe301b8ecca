/*
 * The tidy CSV of a report.
 */
#include <inttypes.h>
#include <string.h>

#include "analysis/report/report.h"

struct row {
    const char *run_id;
    char name[256], seed[24];
    int64_t ranks;
    const char *kind;
    int64_t bytes;
    const char *metric;
    double value, low, high;
    const char *unit, *method;
};

static const struct pcs_column columns[] = {
    PCS_COLUMN(TEXT, row, "run_id", run_id),
    PCS_COLUMN(WORD, row, "name", name),
    PCS_COLUMN(WORD, row, "seed", seed),
    PCS_COLUMN(KNOWN, row, "ranks", ranks),
    PCS_COLUMN(TEXT, row, "kind", kind),
    PCS_COLUMN(KNOWN, row, "bytes", bytes),
    PCS_COLUMN(TEXT, row, "metric", metric),
    PCS_COLUMN(FIGURE, row, "value", value),
    PCS_COLUMN(FIGURE, row, "ci_low", low),
    PCS_COLUMN(FIGURE, row, "ci_high", high),
    PCS_COLUMN(TEXT, row, "unit", unit),
    PCS_COLUMN(TEXT, row, "method", method),
    {.name = NULL},
};

/** A row for each figure of a group, whose run id is "", or of a run alone. */
static int write_rows(const struct pcs_report *report, const struct pcs_report_group *group,
                      const char *run_id, FILE *out)
{
    const struct pcs_report_common common = pcs_report_common(report, group);
    const char *by = *run_id ? NULL : report->options.by;
    struct row row = {.run_id = run_id,
                      .ranks = common.ranks ? common.ranks : PCS_UNKNOWN,
                      .kind = common.kind,
                      .bytes = common.bytes ? (int64_t)common.bytes : PCS_UNKNOWN};

    if (common.seed)
        snprintf(row.seed, sizeof row.seed, "%" PRIu64, *common.seed);
    snprintf(row.name, sizeof row.name, "%s%s%s", by ? by : "", by ? "=" : "",
             by ? pcs_report_key(&report->runs[group->members[0]], by) : common.name);
    for (char *c = row.name; *c; c++) /* what a field cannot hold */
        *c = strchr(",\"", *c) || (unsigned char)*c < 0x20 || *c == 0x7f ? '_' : *c;
    for (int i = 0; i < group->metrics.items_n; i++) {
        const struct pcs_metric *metric = &group->metrics.items[i];
        row.metric = metric->name;
        row.value = metric->value;
        row.low = metric->interval.low;
        row.high = metric->interval.high;
        row.unit = metric->unit;
        row.method = metric->interval.method;
        if (pcs_rows_write(columns, &row, out) < 0)
            return -1;
    }
    return 0;
}

int pcs_report_csv(const struct pcs_report *report, FILE *out)
{
    int rc = pcs_rows_header(columns, out);

    for (int i = 0; rc == 0 && i < report->runs_n; i++) {
        const struct pcs_run *run = &report->runs[i];
        const struct pcs_report_group alone = {
            .members = &i, .members_n = 1, .metrics = run->metrics};
        rc = write_rows(report, &alone, run->run_id, out);
    }
    for (int i = 0; rc == 0 && i < report->groups_n; i++)
        rc = write_rows(report, &report->groups[i], "", out);
    return rc;
}
