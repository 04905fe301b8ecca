/*
 * A result folder as a stored run. Columns are found by name, so every release's folder is read.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "analysis/summary.h"
#include "analysis/yaml_keys.h"
#include "sim/store/result_files.h"
#include "sim/store/stored_run.h"
#include "sim/text/csv.h"
#include "sim/text/path.h"

static const char *find_field(const struct pcs_csv_reader *csv, const char *column)
{
    for (int i = 0; i < csv->width; i++) {
        if (strcmp(csv->names[i], column) == 0)
            return csv->fields[i];
    }
    return "";
}

static char *join_fields(const struct pcs_csv_reader *csv)
{
    struct pcs_column columns[PCS_SUMMARY_COLUMNS + 1];
    char *row = NULL;
    size_t length;
    FILE *out = open_memstream(&row, &length);

    if (!out)
        return NULL;
    pcs_summary_columns(true, columns);
    for (int i = 0; columns[i].name; i++)
        fprintf(out, "%s%s", i ? "," : "", find_field(csv, columns[i].name));
    if (fclose(out) == 0)
        return row;
    free(row);
    return NULL;
}

/** @return the row of a summary.csv in today's columns, to free(); NULL if there is none */
static char *read_summary(const char *path)
{
    static const char *const required[] = {"run_id", "sim_time_s"};
    struct pcs_csv_reader csv;
    struct pcs_error ignored;
    FILE *in = fopen(path, "re");

    if (!in)
        return NULL;
    pcs_csv_reader_init(&csv, in, path, required, 2, &ignored);
    char *row = pcs_csv_reader_next(&csv) > 0 ? join_fields(&csv) : NULL;
    pcs_csv_reader_fini(&csv);
    fclose(in);
    return row;
}

/* Formats 0 and 1 have no number. Format 0 names no machine, because SMPI was the only one. */
static struct pcs_stored_run describe(const struct pcs_yaml_keys *manifest)
{
    const char *unmarked = pcs_yaml_find(manifest, "machine") ? "1" : "0";

    return (struct pcs_stored_run){
        .id = pcs_yaml_text(manifest, "run_id", ""),
        .program = pcs_yaml_text(manifest, "program", ""),
        .format = (int)strtol(pcs_yaml_text(manifest, "format", unmarked), NULL, 10),
        .machine = pcs_yaml_text(manifest, "machine", "smpi"),
        .data = pcs_yaml_text(manifest, "data", NULL)};
}

enum pcs_status pcs_stored_folder_read(const char *directory, const char *name,
                                       pcs_stored_run_function *take, void *context,
                                       struct pcs_error *error)
{
    const struct pcs_file_path path = pcs_path("%s/%s/" PCS_MANIFEST, directory, name);
    struct pcs_yaml_keys manifest = {.file = NULL};
    const bool is_finished = pcs_yaml_keys_read(path.text, &manifest, error) == 0 &&
                             strcmp(pcs_yaml_text(&manifest, "finished", ""), "true") == 0;
    struct pcs_stored_run run = describe(&manifest);
    enum pcs_status status = pcs_stored_format_check(path.text, run.format, error);
    char *row = NULL;

    if (status == PCS_OK && is_finished && pcs_stored_run_has_id(run.id))
        row = read_summary(pcs_path("%s/%s/summary.csv", directory, name).text);
    run.text = row;
    run.folder = name;
    if (row && take(context, &run) < 0) {
        pcs_error_set(error, "cannot read %s/%s: %s", directory, name, strerror(errno));
        status = PCS_FAILED;
    }
    free(row);
    pcs_yaml_keys_fini(&manifest);
    return status;
}
