#include "analysis/run.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/text/array.h"
#include "sim/text/stream.h"

void pcs_run_fini(struct pcs_run *run)
{
    pcs_metrics_fini(&run->metrics);
    pcs_yaml_keys_fini(&run->scenario);
    free(run->run_id);
    free(run->path);
}

/* ---- a folder ----------------------------------------------------------------------------- */

/** @return 0; 1 when the run has not come to its end; -1 when that is no good */
static int read_manifest(struct pcs_run *run, bool is_partial_good, struct pcs_error *error)
{
    struct pcs_yaml_keys keys = {.file = NULL};
    char name[PATH_MAX];

    snprintf(name, sizeof name, "%s/manifest.yaml", run->path);
    const int rc = pcs_yaml_keys_read(name, &keys, error);
    const bool is_finished = strcmp(pcs_yaml_text(&keys, "finished", ""), "true") == 0;
    run->is_real = strcmp(pcs_yaml_text(&keys, "machine", ""), "mpi") == 0;
    pcs_yaml_keys_fini(&keys);
    if (is_finished || is_partial_good)
        return !is_finished;
    return rc < 0 && access(name, F_OK) == 0
               ? -1
               : pcs_error_set(error,
                               "%s: no \"finished: true\": the run has not come to its end; "
                               "--partial accepts it",
                               name);
}

static int read_folder(struct pcs_run *run, bool is_partial_good, struct pcs_error *error)
{
    const int is_partial = read_manifest(run, is_partial_good, error);
    uint64_t warmup = 0, buckets = 1;
    char name[PATH_MAX];

    snprintf(name, sizeof name, "%s/scenario.yaml", run->path);
    if (is_partial < 0 || pcs_yaml_keys_read(name, &run->scenario, error) < 0 ||
        pcs_yaml_count(&run->scenario, "warmup", 0, INT_MAX, &warmup, error) < 0 ||
        pcs_yaml_count(&run->scenario, "collective.buckets", 1, 1 << 16, &buckets, error) < 0)
        return -1;
    run->warmup = (uint32_t)warmup;
    run->buckets = (int)buckets;
    const char *trace = pcs_yaml_text(&run->scenario, "output.trace", "steps");
    const bool has_all =
        !is_partial && strcmp(pcs_yaml_text(&run->scenario, "output.sample", "1"), "1") == 0;
    run->has_steps = has_all && strcmp(trace, "steps") == 0;
    run->has_rounds = has_all && strcmp(trace, "summary") != 0;
    if (is_partial)
        run->lacks = "unfinished: the figures of its summary.csv, without intervals";
    else if (!run->has_steps)
        run->lacks = "no steps.csv with all steps: no intervals, nothing by rank or step";
    return 0;
}

/* ---- figures ------------------------------------------------------------------------------ */

/** Take a row of results.csv, in which the keys that a sweep varies stand first, or of summary.csv.
 *  @return 0, or -1 with the error filled */
static int take_row(struct pcs_run *run, const struct pcs_csv_reader *csv,
                    const struct pcs_column *columns)
{
    static const struct {
        const char *column, *key;
        bool is_in_both; /**< summary.csv repeats what stands in scenario.yaml */
    } others[] = {{"name", "name", true},    {"kind", "collective.kind", true},
                  {"ranks", "ranks", true},  {"seed", "seed", true},
                  {"steps", "steps", false}, {"bytes", "collective.bytes", false}};
    const int run_id = csv->position[pcs_csv_reader_column(csv, "run_id")];
    struct pcs_yaml_keys *keys = &run->scenario;
    int rc = 0;

    if (pcs_rows_take(csv, columns, &run->summary) < 0)
        return -1;
    for (int i = 0; rc == 0 && i < run_id; i++) {
        if (!pcs_yaml_find(keys, csv->names[i]))
            rc = pcs_yaml_keys_add(keys, csv->names[i], csv->fields[i]);
    }
    for (size_t i = 0; rc == 0 && i < sizeof others / sizeof *others; i++) {
        const int column = pcs_csv_reader_column(csv, others[i].column);
        const char *field = pcs_csv_reader_field(csv, column);
        const char *known = pcs_yaml_text(keys, others[i].key, NULL);
        if (!known)
            rc = pcs_yaml_keys_add(keys, others[i].key, field);
        else if (keys->file && others[i].is_in_both && strcmp(known, field) != 0)
            return pcs_csv_reader_refuse(csv, column, "expected %s as in scenario.yaml",
                                         pcs_quote(known).text);
    }
    run->run_id = strdup(run->summary.run_id);
    if (rc < 0 || !run->run_id)
        return pcs_csv_reader_refuse_start(csv, "out of memory");
    run->summary.run_id = run->run_id;
    run->summary.name = pcs_yaml_text(keys, "name", "");
    run->summary.kind = pcs_yaml_text(keys, "collective.kind", "");
    run->summary.schedule = "";
    return 0;
}

int pcs_runs_read(const char *path, bool is_partial_good, struct pcs_run **runs, int *runs_n,
                  struct pcs_error *error)
{
    struct pcs_column columns[PCS_SUMMARY_COLUMNS + 1];
    struct pcs_csv_reader csv;
    struct stat found;
    char name[PATH_MAX];
    const int first = *runs_n;
    int rc;

    const bool is_folder = stat(path, &found) == 0 && S_ISDIR(found.st_mode);
    snprintf(name, sizeof name, "%s%s", path, is_folder ? "/summary.csv" : "");
    FILE *in = pcs_text_open(name);
    if (!in)
        return pcs_error_set(error, "%s: %s", name, strerror(errno));
    pcs_summary_columns(true, columns);
    pcs_rows_reader_init(&csv, in, name, columns, error);
    rc = pcs_rows_read_header(&csv, columns);
    while (rc >= 0 && (rc = pcs_csv_reader_next(&csv)) > 0) {
        struct pcs_run run = {.path = strdup(path), .buckets = 1, .lacks = ""};
        if (is_folder && *runs_n > first)
            rc = pcs_csv_reader_refuse_start(&csv, "a second row, expected one");
        else if ((is_folder && read_folder(&run, is_partial_good, error) < 0) ||
                 take_row(&run, &csv, columns) < 0)
            rc = -1;
        else if (!run.path || PCS_GROW(*runs, *runs_n) < 0)
            rc = pcs_csv_reader_refuse_start(&csv, "out of memory");
        if (rc < 0) {
            pcs_run_fini(&run);
            break;
        }
        (*runs)[(*runs_n)++] = run;
    }
    if (rc == 0 && *runs_n == first)
        rc = pcs_csv_reader_refuse_start(&csv, "no run, expected one");
    pcs_csv_reader_fini(&csv);
    fclose(in);
    return rc;
}
