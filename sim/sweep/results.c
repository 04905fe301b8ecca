#include "sim/sweep/results.h"

#include <inttypes.h>
#include <stdlib.h>

#include "analysis/run.h"
#include "analysis/summary.h"
#include "sim/text/csv_cell.h"
#include "sim/text/output_file.h"
#include "sim/text/path.h"

struct table {
    const struct pcs_plan *plan;
    bool has_failed;
    bool has_barrier, has_seed, has_machine, has_digest; /* as columns of their own */
    struct pcs_column columns[PCS_SUMMARY_COLUMNS + 1];
};

static bool varies(const struct pcs_plan *plan, const char *key)
{
    return pcs_plan_find_key(plan, key) >= 0;
}

/* A table that mixes known and unknown data must say so even when it is copied elsewhere. */
static bool needs_digests(const struct pcs_plan *plan)
{
    bool has_checked = false, has_unchecked = false;

    for (const struct pcs_planned_run *run = plan->runs; run < plan->runs + plan->runs_n; run++) {
        if (!pcs_plan_is_done(run) || !*run->content_id)
            continue;
        has_checked |= !run->stored.is_unchecked;
        has_unchecked |= run->stored.is_unchecked;
    }
    return has_checked && has_unchecked;
}

static const char *digest_of(const struct pcs_planned_run *run)
{
    if (!pcs_data_has_files(&run->data))
        return PCS_NO_DATA;
    return run->stored.is_unchecked ? "" : run->data.values;
}

static struct table make_table(const struct pcs_plan *plan, bool has_failed)
{
    struct table table = {
        .plan = plan, .has_failed = has_failed, .has_seed = !varies(plan, "seed")};
    bool trains = false;

    for (size_t i = 0; i < plan->runs_n; i++) {
        trains = trains || plan->runs[i].trains;
        table.has_barrier |= plan->runs[i].has_barrier;
        /* A table that an earlier release finished keeps its last column. */
        table.has_machine |= plan->runs[i].stored.format >= 2;
    }
    /* How long a step takes says little then: readers need to know. */
    table.has_barrier = table.has_barrier && !has_failed && !varies(plan, "barrier");
    table.has_digest = needs_digests(plan);
    pcs_summary_columns(trains, table.columns);
    return table;
}

static void put_field(const char *field, size_t length, FILE *out)
{
    char text[256];

    snprintf(text, sizeof text, "%.*s", (int)length, field);
    pcs_csv_cell_write(text, out);
}

/** Those of summary.csv's fields, or without them its columns, that do not stand before them in the
 *  row. */
static void put_summary(const struct table *table, const char *fields, FILE *out)
{
    for (const struct pcs_column *column = table->columns; column->name; column++) {
        const char *field = fields ? fields : column->name;
        const size_t length = strcspn(field, ",");
        if (strcmp(column->name, "seed") != 0 && strcmp(column->name, "run_id") != 0 &&
            !varies(table->plan, column->name)) {
            fputc(',', out);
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
        const size_t length = strcspn(field, ",");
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
    put_summary(table, NULL, out);
    if (table->has_machine)
        fputs(",machine", out);
    if (table->has_digest)
        fputs("," PCS_DIGEST_COLUMN, out);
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
    put_summary(table, stored->text, out);
    if (table->has_machine)
        fprintf(out, ",%s", pcs_simulator_name(stored->format == 0 ? PCS_ON_SMPI : run->machine));
    if (table->has_digest)
        fprintf(out, ",%s", digest_of(run));
    fputc('\n', out);
}

static int put_table(const void *context, FILE *out)
{
    const struct table *table = context;
    const struct pcs_plan *plan = table->plan;

    put_header(table, out);
    for (const struct pcs_planned_run *run = plan->runs; run < plan->runs + plan->runs_n; run++) {
        if (run->stored.text && (run->stored.exit_code != 0) == table->has_failed)
            put_row(table, run, out);
    }
    return 0;
}

void pcs_results_print(const struct pcs_plan *plan, FILE *out)
{
    const struct table table = make_table(plan, false);

    put_table(&table, out);
}

/* ---- the files ---------------------------------------------------------------------------- */

/* A log repeats the reason, so failing to write it loses nothing. Logs of format 0 say more. */
static void write_log(const struct pcs_planned_run *run, const char *folder)
{
    const struct pcs_file_path path = pcs_path("%s/logs/%s.log", folder, run->id);
    struct pcs_error ignored;

    pcs_path_make_parents(path.text, &ignored);
    FILE *out = fopen(path.text, run->stored.format == 0 ? "wxe" : "we");
    if (!out)
        return;
    fprintf(out, "%s\n", run->stored.text);
    fclose(out);
}

static enum pcs_status write_table(const struct pcs_plan *plan, const char *folder,
                                   const char *name, bool has_failed, struct pcs_error *error)
{
    const struct table table = make_table(plan, has_failed);

    return pcs_output_file_write(pcs_path("%s/%s", folder, name).text, put_table, &table, error);
}

enum pcs_status pcs_results_write(const struct pcs_plan *plan, const char *folder,
                                  struct pcs_error *error)
{
    for (size_t i = 0; i < plan->runs_n; i++) {
        if (plan->runs[i].stored.exit_code)
            write_log(&plan->runs[i], folder);
    }
    /* results.csv comes last: then all is there */
    if (write_table(plan, folder, "failed.csv", true, error) != PCS_OK ||
        write_table(plan, folder, "results.csv", false, error) != PCS_OK)
        return PCS_FAILED;
    return PCS_OK;
}

enum pcs_status pcs_results_check(const char *folder, struct pcs_error *error)
{
    const enum pcs_status status =
        pcs_output_file_check(pcs_path("%s/results.csv", folder).text,
                              "^[^\n]*,run_id(\n|,[^\n]*kind,schedule,bytes,)", NULL, 0, error);

    if (status != PCS_OK)
        return status;
    return pcs_output_file_check(pcs_path("%s/failed.csv", folder).text,
                                 "^[^\n]*,run_id,(exit_code,)?reason", NULL, 0, error);
}

bool pcs_results_would_lose_rows(const struct pcs_plan *plan, const char *folder)
{
    static const char *const columns[] = {"run_id"};
    FILE *in = fopen(pcs_path("%s/results.csv", folder).text, "re");
    struct pcs_csv_reader csv;
    struct pcs_error ignored;
    int rc;

    if (!in)
        return false;
    pcs_csv_reader_init(&csv, in, "results.csv", columns, 1, &ignored);
    while ((rc = pcs_csv_reader_next(&csv)) > 0) {
        const struct pcs_planned_run *run =
            pcs_plan_find_stored(plan, pcs_csv_reader_field(&csv, 0));
        if (!run || !pcs_plan_is_done(run))
            break;
    }
    pcs_csv_reader_fini(&csv);
    fclose(in);
    return rc != 0;
}
