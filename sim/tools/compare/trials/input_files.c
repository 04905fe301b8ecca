/*
 * The tables that a comparison holds in memory, as the files that a scenario can name. Another
 * process needs them: smpirun's ranks, or a later `pcollsim run` of an exported scenario.
 */
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "sim/tools/compare/trials/variant.h"
#include "workloads/table.h"

static int write_trace(const void *context, FILE *out)
{
    const struct pcs_delay_table *table = context;

    fputs(PCS_COMPARE_FILE_MARK "\nrank,step,seconds\n", out);
    for (int rank = 0; rank < table->ranks; rank++)
        for (uint32_t step = 0; step < table->steps; step++)
            fprintf(out, "%d,%u,%.12g\n", rank, step, pcs_trace_at(table, rank, step));
    return ferror(out) ? -1 : 0;
}

static int write_layers(const void *context, FILE *out)
{
    const struct pcs_layers *layers = context;

    fprintf(out, PCS_COMPARE_FILE_MARK "\nname,elements%s\n", layers->ready ? ",ready" : "");
    for (size_t i = 0; i < layers->n; i++) {
        fprintf(out, "bucket%zu,%" PRIu64, i, layers->starts[i + 1] - layers->starts[i]);
        if (layers->ready)
            fprintf(out, ",%.12g", layers->ready[i]);
        fputc('\n', out);
    }
    return ferror(out) ? -1 : 0;
}

int pcs_input_files_find(struct pcs_scenario *s, struct pcs_input_file files[PCS_INPUT_FILES_MAX])
{
    /* Beside noise, a table is the first term of a sum. */
    struct pcs_delay_spec *times = s->compute.of ? s->compute.of : &s->compute;
    struct pcs_delay_spec *pauses = s->delay.of ? s->delay.of : &s->delay;
    const struct pcs_input_file all[PCS_INPUT_FILES_MAX] = {
        {"times", write_trace, times->table, &times->file},
        {"pauses", write_trace, pauses->table, &pauses->file},
        {"buckets", write_layers, s->collective.table, &s->collective.layers},
    };
    int n = 0;

    for (int i = 0; i < PCS_INPUT_FILES_MAX; i++)
        if (all[i].table && !*all[i].name)
            files[n++] = all[i];
    return n;
}

/* @param path  a template for mkstemp(). @return 0, or -1 with errno */
static int write_temporary(const struct pcs_input_file *file, char *path)
{
    const int descriptor = mkstemp(path);

    if (descriptor < 0)
        return -1;
    FILE *out = fdopen(descriptor, "w");
    if (!out) {
        close(descriptor);
        return -1;
    }
    const int rc = file->write(file->table, out);
    return fclose(out) == 0 ? rc : -1;
}

int pcs_input_files_create(struct pcs_scenario *scenario, struct pcs_words *paths,
                           struct pcs_error *error)
{
    struct pcs_input_file files[PCS_INPUT_FILES_MAX];
    const int n = pcs_input_files_find(scenario, files);
    const char *directory = getenv("TMPDIR");

    for (int i = 0; i < n; i++) {
        pcs_words_add(paths, "%s/pcollsim-%s-XXXXXX",
                      directory && *directory == '/' ? directory : "/tmp", files[i].purpose);
        char *path = *files[i].name = paths->items[paths->items_n - 1];
        if (write_temporary(&files[i], path) < 0)
            return pcs_error_system(error, errno, "cannot write %s", path);
    }
    return 0;
}

void pcs_input_files_remove(struct pcs_words *paths)
{
    for (int i = 0; i < paths->items_n; i++)
        unlink(paths->items[i]);
    pcs_words_fini(paths);
}
