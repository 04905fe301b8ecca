/*
 * The traces of a run, row by row, and what they tell.
 */
#include <errno.h>
#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "analysis/run.h"
#include "sim/text/stream.h"

static int open_trace(const struct pcs_run *run, const char *file, const struct pcs_column *columns,
                      struct pcs_run_trace *trace, struct pcs_error *error)
{
    trace->run = run;
    trace->columns = columns;
    trace->rows_n = 0;
    snprintf(trace->name, sizeof trace->name, "%s/%s.gz", run->path, file);
    trace->in = pcs_text_open(trace->name);
    if (!trace->in) {
        snprintf(trace->name, sizeof trace->name, "%s/%s", run->path, file);
        trace->in = pcs_text_open(trace->name);
    }
    if (!trace->in)
        return pcs_error_set(error, "%s: %s", trace->name, strerror(errno));
    pcs_rows_reader_init(&trace->csv, trace->in, trace->name, columns, error);
    return 0;
}

int pcs_run_steps_open(const struct pcs_run *run, struct pcs_run_trace *trace,
                       struct pcs_error *error)
{
    return open_trace(run, "steps.csv", pcs_steps_columns, trace, error);
}

int pcs_run_rounds_open(const struct pcs_run *run, struct pcs_run_trace *trace,
                        struct pcs_error *error)
{
    return open_trace(run, "rounds.csv", pcs_rounds_columns, trace, error);
}

void pcs_run_trace_close(struct pcs_run_trace *trace)
{
    if (!trace->in)
        return;
    pcs_csv_reader_fini(&trace->csv);
    fclose(trace->in);
}

/* There is a row for each rank, step and bucket, in this order. */
int pcs_run_next_step(struct pcs_run_trace *trace, struct pcs_step_row *row)
{
    const uint64_t buckets = (uint64_t)trace->run->buckets;
    const uint64_t calls = trace->run->summary.steps * buckets; /* of a rank */
    const uint64_t all = (uint64_t)trace->run->summary.ranks * calls, n = trace->rows_n++;
    const int rc = pcs_rows_next(&trace->csv, trace->columns, row);
    char found[100] = "the end", expected[100] = "the end", what[256];

    if (rc < 0 || (rc == 0 && n == all))
        return rc;
    if (rc > 0 && n < all && (uint64_t)row->rank == n / calls && row->step == n % calls / buckets &&
        (uint64_t)row->bucket == n % buckets)
        return 1;
    if (rc > 0)
        snprintf(found, sizeof found, "rank %d, step %" PRIu32 ", bucket %d", row->rank, row->step,
                 row->bucket);
    if (n < all)
        snprintf(expected, sizeof expected, "rank %" PRIu64 ", step %" PRIu64 ", bucket %" PRIu64,
                 n / calls, n % calls / buckets, n % buckets);
    snprintf(what, sizeof what, "%s, expected %s", found, expected);
    return pcs_csv_reader_refuse_start(&trace->csv, what);
}

int pcs_run_next_round(struct pcs_run_trace *trace, struct pcs_round_row *row)
{
    const struct pcs_run *run = trace->run;
    const int rc = pcs_rows_next(&trace->csv, trace->columns, row);

    if (rc <= 0)
        return rc;
    const uint64_t place = (uint64_t)row->round * (uint64_t)run->buckets + (uint64_t)row->bucket;
    if (place < trace->rows_n || row->round > run->summary.steps || row->bucket >= run->buckets)
        return pcs_csv_reader_refuse(&trace->csv, pcs_csv_reader_column(&trace->csv, "round"),
                                     "expected the next round or bucket");
    trace->rows_n = place + 1; /* where there is one for several steps, the others count, too */
    return 1;
}

/* ---- figures ------------------------------------------------------------------------------ */

static int add_rows(const struct pcs_run *run, struct pcs_summary *summary, struct pcs_error *error)
{
    struct pcs_run_trace trace;
    struct pcs_round_row round;
    struct pcs_step_row step;

    int rc = pcs_run_rounds_open(run, &trace, error);
    while (rc == 0 && (rc = pcs_run_next_round(&trace, &round)) > 0)
        rc = pcs_summary_add_round(summary, &round);
    pcs_run_trace_close(&trace);
    if (rc < 0)
        return -1;
    rc = pcs_run_steps_open(run, &trace, error);
    while (rc == 0 && (rc = pcs_run_next_step(&trace, &step)) > 0)
        rc = pcs_summary_add_step(summary, &step);
    pcs_run_trace_close(&trace);
    return rc;
}

/** Sums may have been made in another order. */
static bool is_near(double found, double expected)
{
    return fabs(found - expected) <= 1e-9 * fmax(fabs(found), fabs(expected));
}

/** @param summary  of all rows; NULL: there are none */
static int add_figures(struct pcs_run *run, struct pcs_summary *summary, bool has_parts,
                       struct pcs_error *error)
{
    struct pcs_column columns[PCS_SUMMARY_COLUMNS + 1];
    struct pcs_summary_row found;

    if (summary)
        pcs_summary_figures(summary, run->summary.steps, &found.figures);
    pcs_summary_columns(true, columns);
    for (const struct pcs_column *figure = columns; figure->name; figure++) {
        if (!figure->unit)
            continue;
        const double value = pcs_summary_value(&run->summary, figure);
        if (!summary)
            pcs_metrics_add(&run->metrics, figure->name, figure->unit, value,
                            pcs_interval_none("summary.csv only"));
        else if (isnan(pcs_summary_value(&found, figure)) ||
                 (figure->is_optional && isnan(value)) ||
                 is_near(pcs_summary_value(&found, figure), value))
            pcs_summary_add_metric(summary, figure, value, has_parts, &run->metrics);
        else
            return pcs_error_set(error,
                                 "%s: files of two runs: %s is %.17g by the traces, %.17g in "
                                 "summary.csv",
                                 run->path, figure->name, pcs_summary_value(&found, figure), value);
    }
    return run->metrics.failed ? -1 : 0;
}

int pcs_run_measure(struct pcs_run *run, bool has_parts, struct pcs_error *error)
{
    const struct pcs_summary_settings settings = {
        .ranks = run->summary.ranks,
        .steps = run->summary.steps,
        .warmup = run->warmup < run->summary.steps ? run->warmup : run->summary.steps,
        .has_intervals = true};
    struct pcs_summary *summary = run->has_steps ? pcs_summary_create(&settings) : NULL;

    pcs_error_set(error, "%s: out of memory", run->path);
    const int rc = run->has_steps && (!summary || add_rows(run, summary, error) < 0)
                       ? -1
                       : add_figures(run, summary, has_parts, error);
    pcs_summary_destroy(summary);
    return rc;
}
