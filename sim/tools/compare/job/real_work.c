/*
 * The loop and the own times of a real run. A recording is read as a report reads it, so that both
 * judge the same calls by the same step time. What a report does not take, such as a log or a part
 * of the ranks, gives its imported times.
 */
#include <math.h>
#include <stdlib.h>
#include <sys/param.h>

#include "analysis/measure/measure.h"
#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"
#include "sim/tools/compare/job/job.h"

struct pcs_loop_outline pcs_loop_outline_of(const struct pcs_import_result *measured)
{
    const struct pcs_delay_table *table = measured->table;
    const struct pcs_loop_collectives *loop = &measured->loop;
    const double n = table->steps;

    return (struct pcs_loop_outline){
        .steps = table->steps,
        .synchronized_share =
            loop->is_recorded || loop->barriers ? loop->synchronized_steps / n : (double)NAN,
        .gradient_bytes = measured->source == PCS_SOURCE_RECORDING && measured->gradient_bytes > 0
                              ? (double)measured->gradient_bytes
                              : (double)NAN};
}

/* @return the path of the manifest, or NULL */
static const char *find_manifest(const struct pcs_import_result *read)
{
    for (char **file = read->files; file && *file; file++) {
        const char *slash = strrchr(*file, '/');
        if (strcmp(slash ? slash + 1 : *file, PCS_RECORDING_MANIFEST) == 0)
            return *file;
    }
    return NULL;
}

/* The table stays empty if a report would refuse the files. */
static void read_as_report(const char *directory, struct pcs_own_table *table)
{
    const struct pcs_measure_options options = {.warmup_rule = PCS_WARMUP_OF_RUN};
    [[gnu::cleanup(pcs_free)]] struct pcs_run *run = NULL;
    struct pcs_error error;
    int runs_n = 0;

    if (!pcs_is_recording(directory))
        return;
    if (pcs_runs_read(directory, false, &run, &runs_n, &error) == 0 &&
        pcs_run_measure(run, &options, &error) == 0) {
        pcs_own_times_measure(run);
        *table = pcs_own_table_of(run);
        table->name = NULL;
        run->recording->own = NULL;
    }
    if (runs_n > 0)
        pcs_run_fini(run);
}

static void take_imported(const struct pcs_import_result *read, int ranks,
                          struct pcs_own_table *table)
{
    const uint32_t steps = read->table->steps, warmup = read->is_mpi && steps > 1;

    *table = (struct pcs_own_table){.calls = PCS_NEW(struct pcs_own_times, steps),
                                    .calls_n = steps - warmup,
                                    .step_s = read->step_s,
                                    .origin = pcs_import_work_origin(read)};
    for (int rank = 0; rank < ranks; rank++) {
        for (uint32_t step = warmup; step < steps; step++) {
            const double own_s = pcs_trace_at(read->table, rank, step);
            struct pcs_own_times *call = &table->calls[step - warmup];
            call->mean_s += own_s / ranks;
            call->slowest_s = fmax(call->slowest_s, own_s);
        }
    }
}

static void read_table(const struct pcs_import_result *read, int ranks, struct pcs_own_table *table)
{
    const bool is_whole = read->source == PCS_SOURCE_RECORDING && ranks == read->job_ranks;
    const char *manifest = is_whole ? find_manifest(read) : NULL;

    if (manifest)
        read_as_report(pcs_path_directory(manifest).text, table);
    if (!table->calls)
        take_imported(read, ranks, table);
}

void pcs_real_work_init(struct pcs_real_work *work, const struct pcs_import_result *real,
                        const struct pcs_import_result *measured)
{
    const int ranks = MIN(real->table->ranks, measured->table->ranks);

    *work = (struct pcs_real_work){};
    read_table(real, ranks, &work->real);
    read_table(measured, ranks, &work->measured);
}

void pcs_real_work_fini(struct pcs_real_work *work)
{
    free(work->real.calls);
    free(work->measured.calls);
}
