/*
 * A result folder as a stored run. Columns are found by name, so every release's folder is read.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/results/saved_cells.h"
#include "analysis/results/saved_table.h"
#include "analysis/summary.h"
#include "sim/base/csv/csv_cell.h"
#include "sim/base/system/file.h"
#include "sim/base/system/path.h"
#include "sim/base/system/stream.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/memory_stream.h"
#include "sim/base/version/result_names.h"
#include "sim/run/store/stored_run.h"
#include "sim/scenario/manifest.h"

static char *join_fields(const struct pcs_csv_reader *csv, const struct pcs_column *columns)
{
    char *row = NULL;
    size_t length;
    FILE *out = pcs_memory_stream_open(&row, &length);

    for (int i = 0; i < csv->columns_n; i++) {
        const char *field = pcs_csv_reader_field(csv, i);
        fputs(i ? "," : "", out);
        if (columns[i].is_free_text)
            pcs_csv_cell_write(pcs_csv_cell_text(field), out);
        else
            fputs(field, out);
    }
    fclose(out);
    return row;
}

/** A spreadsheet may have saved the file. @return whether its row is valid and can be joined */
static bool read_row(struct pcs_csv_reader *csv, const struct pcs_column *columns)
{
    struct pcs_saved_rows rows = {};
    struct pcs_summary_row summary;

    if (pcs_saved_table_header(csv) < 0 || pcs_rows_select(csv, columns) < 0 ||
        pcs_saved_table_next(csv, &rows) <= 0 || pcs_saved_cells_restore(csv, columns) < 0 ||
        pcs_rows_take(csv, columns, &summary) < 0)
        return false;
    for (int i = 0; i < csv->columns_n; i++) {
        if (strpbrk(pcs_csv_reader_field(csv, i), columns[i].is_free_text ? "\n" : ",\n"))
            return false;
    }
    return true;
}

/** @return the row of a summary.csv in today's columns, to free(); NULL if there is none */
static char *read_summary(const char *path)
{
    struct pcs_column columns[PCS_SUMMARY_COLUMNS + 1];
    [[gnu::cleanup(pcs_csv_reader_fini)]] struct pcs_csv_reader csv = {};
    struct pcs_error ignored;
    [[gnu::cleanup(pcs_stream_close)]] FILE *in = pcs_text_open_whole(path);

    if (!in)
        return NULL;
    pcs_summary_columns(true, columns);
    pcs_rows_reader_init(&csv, in, path, columns, &ignored);
    return read_row(&csv, columns) && pcs_text_skip_rest(in) ? join_fields(&csv, columns) : NULL;
}

struct reader {
    pcs_stored_run_function *take;
    void *context;
    struct pcs_error *error;
};

/** An incomplete folder is skipped. @return a status */
static int read_result(void *context, const char *directory, const char *name)
{
    const struct reader *reader = context;

    if (!pcs_stored_run_has_id(name) || strchr(name, '.'))
        return PCS_OK;
    const struct pcs_file_path folder = pcs_path("%s/%s", directory, name);
    [[gnu::cleanup(pcs_manifest_fini)]] struct pcs_manifest manifest;
    enum pcs_status status = pcs_manifest_read(folder.text, &manifest, reader->error);
    struct pcs_policy_identity policy = {.digest = ""};
    if (status == PCS_OK &&
        pcs_policy_identity_read(folder.text, &manifest, &policy, reader->error) < 0)
        status = PCS_FAILED;
    if (status == PCS_FAILED) /* The run counts as missing. */
        return PCS_OK;
    if (status != PCS_OK || !manifest.is_finished || !pcs_stored_run_has_id(manifest.run_id))
        return (int)status;
    [[gnu::cleanup(pcs_free)]] char *row =
        read_summary(pcs_result_file_path(folder.text, PCS_SUMMARY_CSV).text);
    const struct pcs_stored_run run = {.id = manifest.run_id,
                                       .program = manifest.program,
                                       .format = manifest.format,
                                       .machine = manifest.machine,
                                       .data = manifest.data,
                                       .values = manifest.values,
                                       .content_id = manifest.content_id,
                                       .text = row,
                                       .folder = name,
                                       .policy = policy};
    if (row)
        reader->take(reader->context, &run);
    return PCS_OK;
}

enum pcs_status pcs_sweep_results_read(const char *folder, pcs_stored_run_function *take,
                                       void *context, struct pcs_error *error)
{
    struct reader reader = {take, context, error};
    const int rc = pcs_path_visit(pcs_path("%s/runs", folder).text, read_result, &reader);

    if (rc >= 0)
        return (enum pcs_status)rc;
    return PCS_FAIL_SYSTEM(error, "cannot read the runs in %s", folder);
}

enum pcs_status pcs_sweep_folder_read(const char *folder, pcs_stored_run_function *take,
                                      void *context, struct pcs_error *error)
{
    const enum pcs_status status = pcs_stored_rows_read(folder, take, context, error);

    return status == PCS_OK ? pcs_sweep_results_read(folder, take, context, error) : status;
}
