#include "workloads/import/import.h"

#include <errno.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "sim/text/stream.h"
#include "workloads/import/internal.h"

/* Of more files than this the user is told in one line. */
#define FILES_SHOWN 4
#define WARNINGS_MAX 32

int pcs_import_refuse(struct pcs_import *import, const char *file, const char *format, ...)
{
    const struct pcs_source source = {.name = file};
    struct pcs_error what;
    va_list arguments;

    va_start(arguments, format);
    vsnprintf(what.text, sizeof what.text, format, arguments);
    va_end(arguments);
    return pcs_error_in(import->error, &source, "%s", what.text);
}

void pcs_import_warn(struct pcs_import *import, const char *format, ...)
{
    char **warnings = import->result->warnings;
    struct pcs_error what;
    va_list arguments;

    va_start(arguments, format);
    vsnprintf(what.text, sizeof what.text, format, arguments);
    va_end(arguments);
    for (size_t i = 0; i < import->warnings_n; i++) {
        if (strcmp(warnings[i], what.text) == 0)
            return;
    }
    if (import->warnings_n < WARNINGS_MAX && (warnings[import->warnings_n] = strdup(what.text)))
        import->warnings_n++;
}

/* Read a file; its first character tells of which kind it is. */
static int read_file(struct pcs_import *import, const char *file)
{
    FILE *in = pcs_text_open(file);
    int first, rc, lines = 0;

    if (!in)
        return pcs_import_refuse(import, file, "%s", strerror(errno));
    while ((first = getc(in)) == '\n' || first == '\r' || first == ' ')
        lines += first == '\n';
    ungetc(first, in);
    if (ferror(in))
        rc = pcs_import_refuse(import, file, "%s, expected a file", strerror(errno));
    else if (first == '{')
        rc = pcs_kineto_read(import, file, in);
    else if (first == '[')
        rc = pcs_horovod_read(import, file, in);
    else
        rc = pcs_csv_log_read(import, file, in, lines);
    if (first != EOF && ferror(in)) /* whatever was made of what there is */
        rc = pcs_import_refuse(import, file, "damaged or cut off, expected a whole gzip file");
    fclose(in);
    return rc;
}

/* @return the rank with the fewest times */
static const struct pcs_import_rank *find_fewest(const struct pcs_import *import)
{
    const struct pcs_import_rank *fewest = import->ranks[0];

    for (size_t i = 1; i < import->ranks_n; i++)
        fewest = import->ranks[i]->times < fewest->times ? import->ranks[i] : fewest;
    return fewest;
}

static void print_summary(const struct pcs_import *import, const struct pcs_import_result *result)
{
    const struct pcs_delay_table *table = result->table;
    const struct pcs_trace_spread spread = pcs_trace_spread(table);
    FILE *out = import->found;

    fprintf(out, "%d rank%s", table->ranks, table->ranks == 1 ? "" : "s");
    if ((size_t)table->ranks < import->ranks_n)
        fprintf(out, " of %zu", import->ranks_n);
    if (table->ranks > 1)
        fprintf(out, " (%s to %s)", import->ranks[0]->name, import->ranks[table->ranks - 1]->name);
    fprintf(out, " with %u step%s\n", table->steps, table->steps == 1 ? "" : "s");
    if (result->left_out > 0)
        fprintf(out, "left out: %u step%s that not all ranks have; rank %s has the fewest, %zu\n",
                result->left_out, result->left_out == 1 ? "" : "s", find_fewest(import)->name,
                find_fewest(import)->times);
    if (result->job_ranks > table->ranks)
        fprintf(out, "the run has %lld ranks: how the others differ is not known\n",
                (long long)result->job_ranks);
    fprintf(out, "time in a step: %.4g s on average, %.4g s on the slowest rank", spread.mean_s,
            spread.slowest_s);
    if (import->steps_n > 0)
        fprintf(out, ", %.4g s with communication", import->steps_s / (double)import->steps_n);
    if (import->has_csv && spread.mean_s > 100)
        fprintf(out, "; if these are not seconds, say --unit ms");
    fprintf(
        out,
        "\ntimes differ by %.1f %% from rank to rank, %.1f %% from step to step, and %.1f %% at "
        "random\n",
        100 * spread.ranks, 100 * spread.steps, 100 * spread.rest);
    if (result->layers)
        fprintf(out, "%zu buckets with %llu elements\n", result->layers->n,
                (unsigned long long)pcs_layers_elements(result->layers));
    if (import->own_s > 0)
        fprintf(out, "workload.backward_share: %.2f\n", import->backward_s / import->own_s);
}

/* Keep the ranks that the user wants, by their numbers in the files or, without any, by their
 * places. @return whether all are there */
static bool choose_ranks(struct pcs_import *import, struct pcs_delay_table *table)
{
    const uint32_t first = import->options->first_rank, end = import->options->end_rank;
    const size_t steps = table->steps;
    int kept = 0;

    for (int i = 0; i < table->ranks; i++) {
        struct pcs_import_rank *rank = import->ranks[i];
        char *rest;
        const unsigned long number = strtoul(rank->name, &rest, 10);
        const unsigned long place = *rest ? (unsigned long)i : number;
        if (end > 0 && (place < first || place >= end))
            continue;
        memmove(table->values + (size_t)kept * steps, table->values + (size_t)i * steps,
                steps * sizeof *table->values);
        import->ranks[i] = import->ranks[kept];
        import->ranks[kept++] = rank;
    }
    table->ranks = kept;
    return end == 0 || (uint32_t)kept == end - first;
}

/* A column that grows from step to step on all ranks has a clock's time. */
static bool is_clock(const struct pcs_delay_table *table)
{
    const uint32_t last = table->steps - 1;

    for (int rank = 0; rank < table->ranks && last >= 7; rank++) {
        const double *times = table->values + (size_t)rank * table->steps;
        for (uint32_t step = 0; step < last; step++) {
            if (times[step] >= times[step + 1])
                return false;
        }
        if (times[last] < 3 * times[0] && times[last] < 1e9) /* steps that get longer; or a date */
            return false;
    }
    return last >= 7;
}

static int finish(struct pcs_import *import, struct pcs_import_result *result)
{
    pcs_kineto_correct(import);
    if (pcs_import_arrange(import, result) < 0)
        return -1;
    if (import->has_csv && is_clock(result->table))
        return pcs_import_refuse(import, import->times[0].file,
                                 "times grow from step to step on all ranks, as a clock does, "
                                 "expected how long each step took");
    result->holds_waiting = import->has_csv && !import->options->times_are_own &&
                            pcs_trace_holds_waiting(result->table);
    if (!choose_ranks(import, result->table))
        return pcs_error_set(import->error,
                             "%d of the ranks of --only-ranks are in the files, expected all",
                             result->table->ranks);
    print_summary(import, result);
    result->files = calloc(1, sizeof *result->files);
    result->names = calloc(import->ranks_n + 1, sizeof *result->names);
    for (int i = 0; result->names && i < result->table->ranks; i++) {
        result->names[i] = import->ranks[i]->name;
        import->ranks[i]->name = NULL;
    }
    return result->names ? 0 : pcs_error_set(import->error, "out of memory");
}

int pcs_import(const struct pcs_import_options *options, int files_n, char *const *files,
               struct pcs_import_result *result, struct pcs_error *error)
{
    struct pcs_import import = {.options = options, .error = error, .result = result};
    size_t length;
    int rc = 0;

    *result = (struct pcs_import_result){0};
    result->warnings = calloc(WARNINGS_MAX + 1, sizeof *result->warnings);
    import.found = open_memstream(&result->found, &length);
    if (!import.found)
        return pcs_error_set(error, "out of memory");
    for (int i = 0; i < files_n && rc == 0; i++) {
        const long before = ftell(import.found);
        rc = read_file(&import, files[i]);
        if (i >= FILES_SHOWN)
            fseek(import.found, before, SEEK_SET);
    }
    if (files_n > FILES_SHOWN)
        fprintf(import.found, "and %d more files\n", files_n - FILES_SHOWN);
    if (rc == 0)
        rc = finish(&import, result);
    fclose(import.found);
    for (size_t i = 0; i < import.ranks_n; i++) {
        free(import.ranks[i]->name);
        free(import.ranks[i]);
    }
    free(import.ranks);
    free(import.times);
    free(import.blocking);
    if (rc < 0)
        pcs_import_result_fini(result);
    return rc;
}

void pcs_import_result_fini(struct pcs_import_result *result)
{
    for (char **name = result->names; name && *name; name++)
        free(*name);
    free(result->names);
    for (char **line = result->warnings; line && *line; line++)
        free(*line);
    free(result->warnings);
    free(result->files);
    free(result->found);
    pcs_delay_table_destroy(result->table);
    pcs_layers_destroy(result->layers);
    *result = (struct pcs_import_result){0};
}
