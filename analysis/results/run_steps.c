/*
 * A steps.csv without a summary.csv: a file on its own, a pipe, or the trace of an unfinished run.
 * It can be read only once and may have been filtered or reordered, so its rows are kept in memory.
 */
#include <inttypes.h>
#include <stdlib.h>

#include <gsl/gsl_minmax.h>

#include "analysis/results/run.h"
#include "analysis/results/run_servers.h"
#include "sim/base/text/allocate.h"

/* Arrays are sized by the largest numbers in the file. Larger ones indicate a damaged file. */
#define RANKS_MAX (1 << 20)
#define STEPS_MAX (1 << 24)
#define BUCKETS_MAX (1 << 10)

static int compare_rows(const void *left, const void *right)
{
    const struct pcs_step_row *a = left, *b = right;

    if (a->rank != b->rank)
        return a->rank < b->rank ? -1 : 1;
    if (a->step != b->step)
        return a->step < b->step ? -1 : 1;
    return (a->bucket > b->bucket) - (a->bucket < b->bucket);
}

static int check_below(const struct pcs_csv_reader *csv, const char *column, int64_t value,
                       int64_t limit)
{
    if (value < limit)
        return 0;
    return pcs_csv_reader_refuse(csv, pcs_csv_reader_column(csv, column),
                                 "expected less than %" PRId64, limit);
}

/** No summary.csv can reveal damaged rows here. */
static int check_call(const struct pcs_csv_reader *csv, const struct pcs_step_row *row)
{
    if (row->return_s < row->arrive_s)
        return pcs_csv_reader_refuse(csv, pcs_csv_reader_column(csv, "return_s"),
                                     "expected at least arrive_s");
    if (row->taken_round >= 0 && row->taken_round < row->step)
        return pcs_csv_reader_refuse(csv, pcs_csv_reader_column(csv, "taken_round"),
                                     "expected at least the step");
    return 0;
}

static int load_rows(struct pcs_run *run, struct pcs_csv_reader *csv)
{
    const bool has_size = run->has_folder;
    struct pcs_step_row row;
    int rc;

    while ((rc = pcs_rows_next(csv, pcs_steps_columns, &row)) > 0) {
        if (check_below(csv, "rank", row.rank, has_size ? run->summary.ranks : RANKS_MAX) < 0 ||
            check_below(csv, "step", row.step, has_size ? run->summary.steps : STEPS_MAX) < 0 ||
            check_below(csv, "bucket", row.bucket, has_size ? run->buckets : BUCKETS_MAX) < 0 ||
            check_call(csv, &row) < 0)
            return -1;
        *PCS_PUSH(run->loaded, run->loaded_n) = row;
    }
    const bool is_cut_off = run->is_unfinished && csv->lacks_line_end;
    return is_cut_off ? 0 : rc;
}

static int check_one_run(const struct pcs_run *run, const struct pcs_csv_reader *csv)
{
    for (size_t i = 1; i < run->loaded_n; i++) {
        const struct pcs_step_row *row = &run->loaded[i], *previous = row - 1;
        const bool is_repeated = compare_rows(previous, row) == 0;
        const bool is_earlier = row->rank == previous->rank && row->step > previous->step &&
                                row->taken_round != PCS_TAKEN_SKIPPED &&
                                row->arrive_s < previous->arrive_s;
        if (!run->has_folder && pcs_rows_are_of_servers(previous, row))
            return pcs_error_set(csv->error,
                                 "%s: the steps are updates of parameter servers, which this file "
                                 "alone does not describe; expected its result folder",
                                 csv->name);
        if (is_repeated || is_earlier)
            return pcs_error_set(
                csv->error, "%s: rank %d, step %" PRIu32 " %s, expected the rows of one run",
                csv->name, row->rank, row->step,
                is_repeated ? "occurs twice" : "is earlier than the previous step");
    }
    return 0;
}

/** Steps that were removed from the start of the file count as the warm-up. */
static void derive_size(struct pcs_run *run)
{
    run->warmup = UINT32_MAX;
    for (size_t i = 0; i < run->loaded_n; i++) {
        const struct pcs_step_row *row = &run->loaded[i];
        run->summary.ranks = GSL_MAX(run->summary.ranks, row->rank + 1);
        run->summary.steps = GSL_MAX(run->summary.steps, row->step + 1);
        run->buckets = GSL_MAX(run->buckets, row->bucket + 1);
        run->warmup = GSL_MIN(run->warmup, row->step);
    }
}

int pcs_run_load_steps(struct pcs_run *run, struct pcs_csv_reader *csv)
{
    if (load_rows(run, csv) < 0)
        return -1;
    if (!run->loaded)
        return pcs_csv_reader_refuse_start(csv, "no rows, expected at least one step");
    qsort(run->loaded, run->loaded_n, sizeof *run->loaded, compare_rows);
    if (!run->has_folder)
        derive_size(run);
    const size_t steps = run->summary.steps - (run->has_folder ? 0 : run->warmup);
    run->has_steps = true;
    run->has_gaps = run->loaded_n != (size_t)run->summary.ranks * steps * (size_t)run->buckets;
    return check_one_run(run, csv);
}
