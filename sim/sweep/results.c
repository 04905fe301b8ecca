#include "sim/sweep/results.h"

#include <inttypes.h>
#include <stdlib.h>

#include "analysis/labels/quantities.h"
#include "analysis/results/sweep_clusters.h"
#include "analysis/summary.h"
#include "sim/base/csv/csv_cell.h"
#include "sim/base/system/output_file.h"
#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/memory_stream.h"
#include "sim/migrate/rows.h"
#include "sim/run/store/stored_run.h"
#include "sim/sweep/clusters.h"
#include "sim/sweep/kept.h"
#include "sim/sweep/previous_table.h"

#define OWN_TABLE "^[^\n]*,run_id,[^\n]*,kind,schedule,bytes,|" PCS_EMPTY_TABLE

struct table {
    const struct pcs_plan *plan;
    const struct pcs_previous_table *previous; /* or NULL */
    const int *previous_rows;                  /* of each run */
    bool has_failed, is_header_only;
    bool has_barrier, has_seed; /* as columns of their own */
    bool trains;
    struct pcs_column columns[PCS_SUMMARY_COLUMNS + 1]; /* all that a stored row can have */
    struct pcs_quantities quantities;
};

static bool varies(const struct pcs_plan *plan, const char *key)
{
    return pcs_plan_find_key(plan, key) >= 0;
}

static struct table make_table(const struct pcs_plan *plan, bool has_failed)
{
    struct table table = {
        .plan = plan, .has_failed = has_failed, .has_seed = !varies(plan, "seed")};

    for (size_t i = 0; i < plan->runs_n; i++) {
        table.trains |= plan->runs[i].trains;
        table.has_barrier |= plan->runs[i].has_barrier;
    }
    /* How long a step takes says little then: readers need to know. */
    table.has_barrier = table.has_barrier && !has_failed && !varies(plan, "barrier");
    pcs_summary_columns(true, table.columns);
    return table;
}

static void put_field(const char *field, size_t length, FILE *out)
{
    char text[256];

    snprintf(text, sizeof text, "%.*s", (int)length, field);
    pcs_csv_cell_write(text, out);
}

/** A stored row may end before this column, but it has the figures from which the share follows. */
static void put_on_time_share(const char *summary, FILE *out)
{
    struct pcs_phrase kind = {""};
    const char *field = pcs_stored_run_field(summary, "kind");
    const bool is_known = pcs_stored_field_length(pcs_stored_run_field(summary, "active_mean")) > 0;

    pcs_phrase_add(&kind, "%.*s", (int)pcs_stored_field_length(field), field);
    const struct pcs_summary_row row = {
        .kind = kind.text,
        .ranks = (int)pcs_stored_run_number(summary, "ranks"),
        .figures = {.active_mean = pcs_stored_run_number(summary, "active_mean"),
                    .left_over = pcs_stored_run_number(summary, "left_over")}};
    pcs_rows_put_numbers(&(double){is_known ? pcs_summary_on_time_share(&row) : (double)NAN}, 1,
                         out);
}

/** Those of summary.csv's fields, or without them its columns, that do not stand before them in the
 *  row. @param is_late  the ones that follow the column `machine`, instead of those before it */
static void put_summary(const struct table *table, const char *fields, bool is_late, FILE *out)
{
    const char *const summary = fields;

    for (const struct pcs_column *column = table->columns; column->name; column++) {
        const char *field = fields ? fields : column->name;
        const size_t length = pcs_stored_field_length(field);
        if (is_late && length == 0 && strcmp(column->name, "on_time_share") == 0) {
            put_on_time_share(summary, out);
        } else if (is_late == (column - table->columns >= PCS_SUMMARY_COLUMNS_BEFORE_MACHINE) &&
                   (table->trains || !column->needs_training) &&
                   strcmp(column->name, "seed") != 0 && strcmp(column->name, "run_id") != 0 &&
                   !varies(table->plan, column->name)) {
            fputc(',', out);
            if (column->is_free_text) /* It is stored as a finished cell. */
                fwrite(field, 1, length, out);
            else
                put_field(field, length, out);
        }
        fields = fields ? fields + length + (fields[length] != '\0') : NULL;
    }
}

/** The value of a key that varies. Where it is left to the scenario, the summary may know it:
 * readers need `ranks`. */
static void put_value(const struct table *table, const struct pcs_planned_run *run, int axis,
                      FILE *out)
{
    const struct pcs_column *column = table->columns;
    const char *value = run->values[axis], *field = run->stored.text;

    pcs_csv_cell_write(value, out);
    for (; !*value && !table->has_failed && column->name; column++) {
        const size_t length = pcs_stored_field_length(field);
        if (strcmp(column->name, table->plan->keys[axis]) == 0)
            put_field(field, length, out);
        field += length + (field[length] != '\0');
    }
}

static void put_header(const struct table *table, FILE *out)
{
    for (int i = 0; i < table->plan->keys_n; i++) {
        pcs_csv_cell_write(table->plan->keys[i], out);
        fputc(',', out);
    }
    if (table->has_barrier)
        fputs("barrier,", out);
    fputs(table->has_seed ? "seed,run_id" : "run_id", out);
    if (table->has_failed) {
        fputs(",reason,exit_code,log\n", out);
        return;
    }
    put_summary(table, NULL, false, out);
    fputs(",machine", out);
    pcs_quantities_put_names(&table->quantities, out);
    put_summary(table, NULL, true, out);
    if (table->previous)
        pcs_previous_table_put_names(table->previous, out);
    fputc('\n', out);
}

static void put_row(const struct table *table, const struct pcs_planned_run *run, FILE *out)
{
    const struct pcs_run_state *stored = &run->stored;

    for (int i = 0; i < table->plan->keys_n; i++) {
        put_value(table, run, i, out);
        fputc(',', out);
    }
    if (table->has_barrier)
        fputs(run->has_barrier ? "true," : "false,", out);
    if (table->has_seed)
        fprintf(out, "%" PRIu64 ",", run->seed);
    fprintf(out, "%.*s", PCS_RUN_ID_LENGTH, pcs_plan_stored_id(run));
    if (table->has_failed) {
        fputc(',', out);
        pcs_csv_cell_write(stored->text, out);
        fprintf(out, ",%d,logs/%s.log\n", stored->exit_code, run->id);
        return;
    }
    put_summary(table, stored->text, false, out);
    fprintf(out, ",%s", pcs_simulator_name(stored->machine));
    pcs_quantities_put_numbers(&table->quantities, &(int){(int)(run - table->plan->runs)}, 1, out);
    put_summary(table, stored->text, true, out);
    if (table->previous)
        pcs_previous_table_put_cells(table->previous, table->previous_rows[run - table->plan->runs],
                                     out);
    fputc('\n', out);
}

static const char *value_in_run(const void *plan, int run, const char *key)
{
    return ((const struct pcs_plan *)plan)->runs[run].values[pcs_plan_find_key(plan, key)];
}

static int put_table(const void *context, FILE *out)
{
    struct table table = *(const struct table *)context;
    const struct pcs_plan *plan = table.plan;

    for (int i = 0; !table.has_failed && i < plan->keys_n; i++)
        pcs_quantities_add(&table.quantities, plan->keys[i], plan, (int)plan->runs_n, value_in_run);
    put_header(&table, out);
    for (const struct pcs_planned_run *run = plan->runs; run < plan->runs + plan->runs_n; run++) {
        if (!table.is_header_only && run->stored.text && (run->stored.exit_code != 0) == table.has_failed)
            put_row(&table, run, out);
    }
    pcs_quantities_fini(&table.quantities);
    return 0;
}

int pcs_results_print(const void *plan, FILE *out)
{
    const struct table table = make_table(plan, false);

    return put_table(&table, out);
}

/* ---- the files ---------------------------------------------------------------------------- */

/* A log repeats the reason, so failing to write it loses nothing. */
static void write_log(const struct pcs_planned_run *run, const char *folder)
{
    const struct pcs_file_path path = pcs_path("%s/logs/%s.log", folder, run->id);
    struct pcs_error ignored;

    pcs_path_make_parents(path.text, &ignored);
    FILE *out = fopen(path.text, "we");
    if (!out)
        return;
    fprintf(out, "%s\n", run->stored.text);
    fclose(out);
}

/** Read the previous table, and find the row of each run in it. */
static void match_previous(struct table table, const char *path,
                           struct pcs_previous_table *previous, int *rows)
{
    const struct pcs_plan *plan = table.plan;
    char *header = NULL;
    size_t length = 0;
    FILE *out = pcs_memory_stream_open(&header, &length);

    fputc(',', out);
    table.is_header_only = true;
    put_table(&table, out);
    fclose(out);
    header[length - 1] = ',';
    pcs_previous_table_read(previous, path,
                            &(struct pcs_next_table){plan->keys, plan->keys_n, header});
    free(header);
    for (size_t i = 0; i < plan->runs_n; i++) {
        const struct pcs_planned_run *run = &plan->runs[i];
        rows[i] = -1;
        if (!pcs_plan_is_done(run))
            continue;
        rows[i] = pcs_previous_table_carry(previous, pcs_plan_stored_id(run));
        if (rows[i] < 0 && *run->stored.id)
            rows[i] = pcs_previous_table_carry(previous, run->stored.id);
        if (rows[i] >= 0)
            pcs_previous_table_check_row(previous, rows[i], run->stored.text, run->policy.digest);
        else
            rows[i] = pcs_previous_table_find_predecessor(previous, run->stored.text, run->values);
    }
}

enum pcs_status pcs_results_write_failures(const struct pcs_plan *plan, const char *folder,
                                           const struct pcs_notices *notices, struct pcs_error *error)
{
    const struct table failures = make_table(plan, true);

    for (size_t i = 0; i < plan->runs_n; i++) {
        if (plan->runs[i].stored.exit_code)
            write_log(&plan->runs[i], folder);
    }
    return pcs_replace_table(folder, "failed.csv", put_table, &failures, notices, error);
}

/* Even a table that pcollsim wrote is kept if the new one lacks some of its results. */
static enum pcs_status keep_previous(const struct pcs_previous_table *previous, const char *folder,
                                     const struct pcs_notices *notices, struct pcs_error *error)
{
    const bool has_other_runs = pcs_previous_table_has_other_runs(previous);

    if (!(has_other_runs || previous->has_other_figures) || !pcs_path_has(folder, PCS_RESULTS_CSV))
        return PCS_OK;
    if (has_other_runs &&
        pcs_keep_file(folder, PCS_SWEEP_CLUSTERS, PCS_SWEEP_CLUSTERS, NULL, error) != PCS_OK)
        return PCS_FAILED;
    return pcs_keep_file(folder, PCS_RESULTS_CSV, PCS_RESULTS_CSV, notices, error);
}

/* The columns that the user added are carried over. results.csv comes last: then all is there. */
enum pcs_status pcs_results_write(const struct pcs_plan *plan, const char *folder,
                                  const struct pcs_notices *notices, struct pcs_error *error)
{
    const struct pcs_file_path path = pcs_path("%s/" PCS_RESULTS_CSV, folder);
    struct table table = make_table(plan, false);
    struct pcs_previous_table previous;
    int *rows = PCS_NEW(int, plan->runs_n);

    match_previous(table, path.text, &previous, rows);
    table.previous = &previous;
    table.previous_rows = rows;
    const bool is_written = keep_previous(&previous, folder, notices, error) == PCS_OK &&
                            pcs_results_write_failures(plan, folder, notices, error) == PCS_OK &&
                            pcs_plan_write_clusters(plan, folder, error) == PCS_OK &&
                            pcs_replace_table(folder, PCS_RESULTS_CSV, put_table, &table, notices, error) == PCS_OK;
    pcs_previous_table_fini(&previous);
    free(rows);
    return is_written ? PCS_OK : PCS_FAILED;
}

enum pcs_status pcs_results_check(const char *folder, struct pcs_error *error)
{
    const struct pcs_file_path path = pcs_path("%s/results.csv", folder);
    struct pcs_previous_table previous;

    enum pcs_status status = pcs_output_file_check(path.text, OWN_TABLE, NULL, 0, error);
    pcs_previous_table_read(&previous, path.text, NULL); /* Another part may just have made it. */
    status = previous.is_ours && !pcs_output_is_read_only(path.text) ? PCS_OK : status;
    pcs_previous_table_fini(&previous);
    if (status != PCS_OK)
        return status;
    return pcs_output_file_check(pcs_path("%s/failed.csv", folder).text,
                                 "^[^\n]*,run_id,(exit_code,)?reason", NULL, 0, error);
}

/** Read the folder's table, and carry the rows of the plan. @return whether it has all of them */
static bool find_rows(const struct pcs_plan *plan, const char *folder,
                      struct pcs_previous_table *previous)
{
    bool has_all = true;

    pcs_previous_table_read(previous, pcs_path("%s/results.csv", folder).text, NULL);
    for (const struct pcs_planned_run *run = plan->runs; run < plan->runs + plan->runs_n; run++)
        has_all &= !pcs_plan_is_done(run) ||
                   pcs_previous_table_carry(previous, pcs_plan_stored_id(run)) >= 0;
    return has_all;
}

bool pcs_results_would_lose_rows(const struct pcs_plan *plan, const char *folder)
{
    struct pcs_previous_table previous;

    find_rows(plan, folder, &previous);
    const bool would_lose = previous.is_ours && pcs_previous_table_has_other_runs(&previous);
    pcs_previous_table_fini(&previous);
    return would_lose;
}

enum pcs_status pcs_results_keep(const struct pcs_plan *plan, const char *folder,
                                 const struct pcs_notices *notices, struct pcs_error *error)
{
    struct pcs_previous_table previous;
    const bool has_all = find_rows(plan, folder, &previous);

    pcs_previous_table_fini(&previous);
    if (has_all)
        return PCS_OK;
    if (pcs_keep_printed(folder, PCS_SWEEP_CLUSTERS, pcs_plan_print_clusters, plan, NULL, error) !=
        PCS_OK)
        return PCS_FAILED;
    return pcs_keep_printed(folder, PCS_RESULTS_CSV, pcs_results_print, plan, notices, error);
}
