/*
 * Reads the directory that pcoll_torch records: recording.yaml, buckets.csv and rank-N.csv.
 * docs/pytorch-files.md defines the format. After a killed job the ranks' files differ in length,
 * and a last line without a line feed is incomplete.
 */
#include <errno.h>
#include <limits.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/text/csv.h"
#include "sim/text/stream.h"
#include "sim/text/yaml.h"
#include "workloads/import/internal.h"

#define MANIFEST "recording.yaml"
#define BUCKETS "buckets.csv"
#define FORMAT 1

enum { STEP, COMPUTE, WAIT, ROUND, TAKEN_ROUND, COLUMNS };

struct rank_file {
    struct pcs_sheet sheet;
    int at[COLUMNS];
};

bool pcs_recorded_run_find(int operands_n, char *const *operands, struct pcs_file_path *directory)
{
    const char *slash = strrchr(operands[0], '/');
    const size_t length = slash ? (size_t)(slash - operands[0]) + 1 : 0;
    char next_rank[32];
    int ranks = 0;

    *directory = pcs_path("%s", operands[0]);
    if (operands_n == 1 && pcs_path_has(directory->text, MANIFEST))
        return true;
    *directory = pcs_path("%.*s", slash ? (int)length : 1, slash ? operands[0] : ".");
    for (int i = 0; i < operands_n; i++) {
        if (strncmp(operands[i], operands[0], length) != 0)
            return false;
        const char *name = operands[i] + length;
        if (strncmp(name, "rank-", 5) == 0)
            ranks++;
        else if (strcmp(name, MANIFEST) != 0 && strcmp(name, BUCKETS) != 0 &&
                 (operands_n == 1 || strncmp(name, "compare.", 8) != 0))
            return false;
    }
    /* Some of the ranks' files are read as ordinary logs. */
    snprintf(next_rank, sizeof next_rank, "rank-%d.csv", ranks);
    return pcs_path_has(directory->text, MANIFEST) &&
           (ranks == 0 || !pcs_path_has(directory->text, next_rank));
}

static const char *add_file(struct pcs_import *import, const char *directory, const char *name)
{
    struct pcs_import_file *file = pcs_import_add_file(import, directory, name);

    if (!file)
        return NULL;
    file->is_read = true;
    return file->path;
}

/* A key is required if @p min is above 0. */
static int read_number(const struct pcs_node *root, const char *key, double min, double max,
                       double *value, struct pcs_error *error)
{
    const struct pcs_node *node = pcs_node_at(root, key);

    *value = 0;
    if ((node && (node->kind != PCS_NODE_SCALAR || pcs_csv_parse_number(node->text, value))) ||
        *value < min || *value > max)
        return pcs_error_at(error, (node ? node : root)->place,
                            "%s: expected a number from %.15g to %.15g", key, min, max);
    return 0;
}

static const char *text_at(const struct pcs_node *root, const char *key)
{
    const struct pcs_node *node = pcs_node_at(root, key);

    return node && node->kind == PCS_NODE_SCALAR ? node->text : "";
}

static int read_manifest(struct pcs_import *import, const struct pcs_node *root)
{
    struct pcs_import_result *result = import->result;
    double format, ranks, bytes;

    if (pcs_node_expect(root, PCS_NODE_MAPPING, "the keys of a recording", import->error) < 0 ||
        read_number(root, "format", 1, INT_MAX, &format, import->error) < 0)
        return -1;
    if (format > FORMAT)
        return pcs_import_refuse_all(
            import,
            "format %g is from a newer pcoll_torch; expected format %d, or a newer pcollsim",
            format, FORMAT);
    if (read_number(root, "ranks", 1, PCS_IMPORT_RANKS_MAX, &ranks, import->error) < 0 ||
        read_number(root, "gradient_bytes", 0, 1e15, &bytes, import->error) < 0 ||
        read_number(root, "backward_share", 0, 1, &result->backward_share, import->error) < 0)
        return -1;
    result->source = PCS_SOURCE_RECORDING;
    result->job_ranks = (int)ranks;
    result->gradient_bytes = (uint64_t)bytes;
    if (strcmp(text_at(root, "rule"), "ddp") != 0)
        snprintf(result->rule, sizeof result->rule, "%s", text_at(root, "rule"));
    if (strcmp(text_at(root, "other_collectives"), "true") == 0)
        pcs_import_warn(
            import, "The training loop runs a collective of its own in every step. If that comes "
                    "before backward(), the recorded times include waiting and hide stragglers.");
    return 0;
}

static int read_buckets(struct pcs_import *import, const char *directory)
{
    const char *path = add_file(import, directory, BUCKETS);
    FILE *in = path ? pcs_text_open(path) : NULL;

    if (!in)
        return path ? pcs_import_refuse(import, path, "%s", strerror(errno)) : -1;
    const int rc = pcs_layers_read(in, path, &import->result->layers, import->error);
    fclose(in);
    return rc;
}

static int read_rank(struct pcs_import *import, const char *directory, int rank,
                     struct rank_file *file)
{
    static const char *const names[] = {"step", "compute_s", "wait_s", "round", "taken_round"};
    struct pcs_sheet *sheet = &file->sheet;
    char name[32];

    snprintf(name, sizeof name, "rank-%d.csv", rank);
    *sheet = (struct pcs_sheet){
        .file = add_file(import, directory, name), .error = import->error, .is_log = true};
    snprintf(name, sizeof name, "%d", rank);
    if (!sheet->file || pcs_import_rank(import, name) < 0)
        return -1;
    FILE *in = pcs_text_open(sheet->file);
    if (!in)
        return pcs_import_refuse(import, sheet->file,
                                 "%s; expected a file for each of the %d ranks. Without a shared "
                                 "file system, copy the files of all hosts into one directory",
                                 strerror(errno), import->result->job_ranks);
    const int rc = pcs_sheet_read(sheet, in);
    fclose(in);
    if (rc < 0)
        return -1;
    sheet->rows -= sheet->is_unterminated;
    if (sheet->rows == 0)
        return pcs_import_refuse(
            import, sheet->file,
            "no steps were recorded; expected a job that runs beyond the warm-up steps");
    return pcs_sheet_find_columns(sheet, names, COLUMNS, COLUMNS, 0, file->at);
}

/* The first call finds the steps; the second, with a grid, takes the times. */
static int take_times(struct pcs_import *import, const struct rank_file *file, int rank)
{
    double previous = -1;

    for (size_t row = 0; row < file->sheet.rows; row++) {
        double values[ROUND];
        for (int i = 0; i < ROUND; i++) {
            if (pcs_sheet_read_number(&file->sheet, row, file->at[i], &values[i]) < 0)
                return -1;
        }
        if (values[STEP] <= previous)
            return pcs_sheet_refuse_cell(&file->sheet, row, file->at[STEP],
                                         "expected ascending steps");
        previous = values[STEP];
        const int step = pcs_import_step(import, (struct pcs_import_step){0, values[STEP]});
        if (step < 0)
            return -1;
        if (import->seconds)
            import->seconds[rank * import->steps.n + step] = values[COMPUTE];
    }
    return 0;
}

/* Average over the first @p rows, which all ranks have. */
static void add_means(struct pcs_import_result *result, const struct rank_file *file, size_t rows)
{
    const struct pcs_sheet *sheet = &file->sheet;
    const double n = (double)rows * result->job_ranks;
    double on_time = 0;

    for (size_t row = 0; row < rows; row++) {
        const double wait_s = pcs_sheet_number(sheet, row, file->at[WAIT]);
        result->wait_s += wait_s / n;
        result->step_s += (wait_s + pcs_sheet_number(sheet, row, file->at[COMPUTE])) / n;
        on_time += pcs_sheet_number(sheet, row, file->at[ROUND]) ==
                   pcs_sheet_number(sheet, row, file->at[TAKEN_ROUND]);
    }
    result->on_time = fmin(result->on_time + on_time / n, 1);
}

static int read_ranks(struct pcs_import *import, const char *directory, struct rank_file *files)
{
    struct pcs_import_result *result = import->result;
    size_t fewest = SIZE_MAX, rows = 0;

    for (int rank = 0; rank < result->job_ranks; rank++) {
        if (read_rank(import, directory, rank, &files[rank]) < 0 ||
            take_times(import, &files[rank], rank) < 0)
            return -1;
        fewest = files[rank].sheet.rows < fewest ? files[rank].sheet.rows : fewest;
        rows += files[rank].sheet.rows;
    }
    import->seconds = pcs_import_create_grid(import, rows);
    for (int rank = 0; rank < result->job_ranks; rank++) {
        if (!import->seconds || take_times(import, &files[rank], rank) < 0)
            return -1;
        add_means(result, &files[rank], fewest);
    }
    fprintf(import->found, "%s: recorded by pcoll_torch under %s; ranks waited %.4g s per step\n",
            directory, result->rule[0] ? result->rule : "plain DDP", result->wait_s);
    return 0;
}

int pcs_recorded_run_read(struct pcs_import *import, const char *directory)
{
    struct pcs_document document = {0};
    const char *path = add_file(import, directory, MANIFEST);
    const struct pcs_node *root = path ? pcs_document_read(&document, path, import->error) : NULL;
    int rc = root ? read_manifest(import, root) : -1;

    pcs_document_fini(&document);
    if (rc < 0 || (pcs_path_has(directory, BUCKETS) && read_buckets(import, directory) < 0))
        return -1;
    struct rank_file *files = calloc((size_t)import->result->job_ranks, sizeof *files);
    if (!files)
        return pcs_import_refuse_memory(import);
    rc = read_ranks(import, directory, files);
    for (int rank = 0; rank < import->result->job_ranks; rank++)
        pcs_sheet_fini(&files[rank].sheet);
    free(files);
    return rc;
}
