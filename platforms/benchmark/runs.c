/*
 * Merges the repeated runs of one job. The first of these methods that applies is used:
 *
 * 1. The mean of the times near the fastest, if no table is often slower than that.
 * 2. The same for the floats alone, if there are several datatypes.
 * 3. The median, if most times lie near it.
 */
#include <stdlib.h>
#include <string.h>

#include "platforms/benchmark/tables.h"
#include "sim/base/text/allocate.h"

/* Runs are of different configurations if they disagree at more than this share of their sizes. */
#define OUTLIER_SHARE (1.0 / 3)

/* ---- the mean -------------------------------------------------------------------------------- */

/** How a table compares with the fastest times, at the large sizes that were measured again. */
struct agreement {
    int repeated, slower;
    const struct pcs_benchmark_row *slow, *fast; /* the pair that differs most */
};

static int compare_rows(const void *first, const void *second)
{
    const struct pcs_benchmark_row *a = first, *b = second;

    if (a->bytes != b->bytes)
        return a->bytes < b->bytes ? -1 : 1;
    if (a->seconds != b->seconds)
        return a->seconds < b->seconds ? -1 : 1;
    return a->line - b->line;
}

static double worst_ratio(const struct agreement *a)
{
    return a->slow ? a->slow->seconds / a->fast->seconds : 1;
}

/** @param rows  all @p n of one size, the fastest first. @return the mean of those that agree */
static double average_size(const struct pcs_benchmark_row *rows, int n,
                           struct agreement *agreements)
{
    double sum_s = 0;
    int agreeing = 0;

    for (int i = 0; i < n; i++) {
        struct agreement *a = &agreements[rows[i].table];
        const double ratio = rows[i].seconds / rows[0].seconds;
        if (ratio <= PCS_BENCHMARK_AGREEING_RATIO) {
            sum_s += rows[i].seconds;
            agreeing++;
        }
        if (n == 1 || rows[i].bytes < PCS_BENCHMARK_BUCKET_BYTES_MIN)
            continue;
        a->repeated++;
        a->slower += ratio > PCS_BENCHMARK_AGREEING_RATIO;
        if (ratio > worst_ratio(a)) {
            a->slow = &rows[i];
            a->fast = &rows[0];
        }
    }
    return sum_s / agreeing;
}

static int check_agreement(const struct pcs_benchmark_tables *t, const struct agreement *a,
                           struct pcs_benchmark *b)
{
    if (!a->slow || a->slower == 0)
        return 0;
    if (a->slower > OUTLIER_SHARE * a->repeated)
        return pcs_error_at(t->error, ((struct pcs_place){t->place.source, a->slow->line, 1}),
                            "the tables disagree: %.4g MiB take %.1f us here, but %.1f us in line "
                            "%d; keep only the run whose size and settings are those of your job, "
                            "or repeat it until most runs agree",
                            (double)a->slow->bytes / 0x1p20, 1e6 * a->slow->seconds,
                            1e6 * a->fast->seconds, a->fast->line);
    if (worst_ratio(a) > b->outlier_ratio) {
        b->outlier_ratio = worst_ratio(a);
        b->outlier_bytes = a->slow->bytes;
    }
    return 0;
}

/** @return 0, or -1 with the error if the tables disagree */
static int average(const struct pcs_benchmark_tables *t, struct agreement *agreements,
                   struct pcs_benchmark *b)
{
    memset(agreements, 0, (size_t)t->tables_n * sizeof *agreements);
    b->points_n = 0;
    b->outlier_ratio = 0;
    b->outlier_bytes = 0;
    for (int first = 0, n; first < t->rows_n; first += n) {
        const struct pcs_benchmark_row *rows = &t->rows[first];
        n = pcs_benchmark_count_size(t, first);
        b->points[b->points_n++] =
            (struct pcs_benchmark_point){.bytes = rows->bytes,
                                         .seconds = average_size(rows, n, agreements),
                                         .fastest_s = rows[0].seconds,
                                         .slowest_s = rows[n - 1].seconds};
    }
    for (int i = 0; i < t->tables_n; i++)
        if (check_agreement(t, &agreements[i], b) < 0)
            return -1;
    return 0;
}

/* ---- tables that disagree -------------------------------------------------------------------- */

/** @return false if the titles show that the tables are not repetitions of one command */
static bool have_same_titles(const struct pcs_benchmark_tables *t)
{
    const struct pcs_benchmark_table *first = &t->tables[t->rows[0].table];

    for (int i = 1; i < t->rows_n; i++) {
        const struct pcs_benchmark_table *table = &t->tables[t->rows[i].table];
        if (strcmp(table->tool, first->tool) != 0 || table->is_on_gpus != first->is_on_gpus ||
            table->has_idle_ranks != first->has_idle_ranks)
            return false;
    }
    return true;
}

static int count_type(const struct pcs_benchmark_tables *t, enum pcs_benchmark_type type)
{
    int n = 0;

    for (int i = 0; i < t->rows_n; i++)
        n += t->rows[i].sum.type == type;
    return n;
}

static void keep_floats(struct pcs_benchmark_tables *t, struct pcs_benchmark *b)
{
    int kept = 0, first_table = t->tables_n - 1;

    for (int i = 0; i < t->rows_n; i++) {
        const struct pcs_benchmark_row row = t->rows[i];
        if (row.sum.type == PCS_BENCHMARK_TYPE_FLOAT) {
            t->rows[kept++] = row;
            first_table = row.table < first_table ? row.table : first_table;
        } else if (--t->tables[row.table].rows_n == 0) {
            b->runs--;
            b->incomplete_rows -= t->tables[row.table].incomplete_rows;
        }
    }
    t->rows_n = kept;
    b->line = t->tables[first_table].line;
    b->is_floats_only = true;
}

/* A time must agree with both middle ones, since the median of two equal groups is in neither. */
static bool are_most_near_median(const struct pcs_benchmark_row *rows, int n)
{
    const double least_s = rows[n / 2].seconds / PCS_BENCHMARK_AGREEING_RATIO;
    const double most_s = rows[(n - 1) / 2].seconds * PCS_BENCHMARK_AGREEING_RATIO;
    int near = 0;

    for (int i = 0; i < n; i++)
        near += rows[i].seconds >= least_s && rows[i].seconds <= most_s;
    return 2 * near > n;
}

static bool has_majority(const struct pcs_benchmark_tables *t)
{
    int repeated = 0, disputed = 0;

    for (int first = 0, n; first < t->rows_n; first += n) {
        n = pcs_benchmark_count_size(t, first);
        if (n == 1 || t->rows[first].bytes < PCS_BENCHMARK_BUCKET_BYTES_MIN)
            continue;
        const bool is_disputed = !are_most_near_median(&t->rows[first], n);
        if (is_disputed && n == 2) /* The median of two times would include the outlier. */
            return false;
        repeated++;
        disputed += is_disputed;
    }
    return disputed <= OUTLIER_SHARE * repeated;
}

/** Replace the times that average() has given to the points. */
static void take_medians(const struct pcs_benchmark_tables *t, struct pcs_benchmark *b)
{
    struct pcs_benchmark_point *point = b->points;

    for (int first = 0, n; first < t->rows_n; first += n, point++) {
        const double ratio = point->slowest_s / point->fastest_s;
        n = pcs_benchmark_count_size(t, first);
        point->seconds =
            (t->rows[first + (n - 1) / 2].seconds + t->rows[first + n / 2].seconds) / 2;
        if (point->bytes >= PCS_BENCHMARK_BUCKET_BYTES_MIN && ratio > b->outlier_ratio) {
            b->outlier_ratio = ratio;
            b->outlier_bytes = point->bytes;
        }
    }
    b->is_median = true;
}

/** @return 0, or -1 with the error of the last call of average() */
static int merge(struct pcs_benchmark_tables *t, struct agreement *agreements,
                 struct pcs_benchmark *b)
{
    if (average(t, agreements, b) == 0)
        return 0;
    if (!have_same_titles(t))
        return -1;
    if (count_type(t, t->rows[0].sum.type) < t->rows_n) {
        if (count_type(t, PCS_BENCHMARK_TYPE_FLOAT) == 0 ||
            count_type(t, PCS_BENCHMARK_TYPE_UNSTATED) > 0)
            return -1;
        keep_floats(t, b);
        if (average(t, agreements, b) == 0)
            return 0;
    }
    if (!has_majority(t))
        return -1;
    take_medians(t, b);
    return 0;
}

int pcs_benchmark_merge_runs(struct pcs_benchmark_tables *t, struct pcs_benchmark *benchmark)
{
    qsort(t->rows, (size_t)t->rows_n, sizeof *t->rows, compare_rows);
    for (int first = 0, sizes = 0; first < t->rows_n; first += pcs_benchmark_count_size(t, first))
        if (++sizes > PCS_BENCHMARK_SIZES_MAX)
            return pcs_error_at(
                t->error, ((struct pcs_place){t->place.source, t->rows[first].line, 1}),
                "more than %d sizes; expected fewer, as -f 2 gives", PCS_BENCHMARK_SIZES_MAX);

    [[gnu::cleanup(pcs_free)]] struct agreement *agreements =
        PCS_NEW(struct agreement, t->tables_n);
    const int rc = merge(t, agreements, benchmark);
    if (rc == 0) /* An earlier method may have failed. */
        t->error->text[0] = '\0';
    return rc;
}
