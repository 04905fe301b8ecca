/*
 * pcollsim sweep: many runs from one file, in one process.
 */
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/app/results/result_folder.h"
#include "sim/app/simulate.h"
#include "sim/cli/batch.h"
#include "sim/cli/command.h"
#include "sim/cli/data_files.h"
#include "sim/cli/report/report_table.h"
#include "sim/cli/sweep/results.h"
#include "sim/cli/sweep/rows.h"

struct options {
    const char *output, *part, *scenario;
    uint64_t jobs;
    bool retry, list, quiet;
};

#define VALUE(member) .offset = offsetof(struct options, member)

/* clang-format off */
static const struct pcs_option options[] = {
    {.name = "output", .letter = 'o', .argument = "DIR", .type = PCS_OPTION_TEXT, VALUE(output),
     .help = "folder of the sweep; may be one that other sweeps use"},
    {.name = "jobs", .letter = 'j', .argument = "N", .type = PCS_OPTION_COUNT, VALUE(jobs),
     .least = 1, .most = INT_MAX,
     .help = "runs at once; default: one for each processor"},
    {.name = "part", .argument = "I/N", .type = PCS_OPTION_TEXT, VALUE(part),
     .help = "do the I-th part of N; the last to end makes results.csv"},
    {.name = "retry", .type = PCS_OPTION_FLAG, VALUE(retry),
     .help = "also do runs again that have failed"},
    {.name = "list", .type = PCS_OPTION_FLAG, VALUE(list),
     .help = "print id and settings of each run, and run nothing"},
    {.name = "scenario", .argument = "ID", .type = PCS_OPTION_TEXT, VALUE(scenario),
     .help = "print the scenario of a run, for `pcollsim run`, and run nothing"},
    {.name = "quiet", .letter = 'q', .type = PCS_OPTION_FLAG, VALUE(quiet),
     .help = "no progress and no word of success on stderr"},
    {.name = NULL},
};
/* clang-format on */

/* ---- runs -------------------------------------------------------------------------------------
 */

/** A part of a sweep, which has one at least. */
struct work {
    const struct options *values;
    struct pcs_plan *plan;
    struct pcs_sweep_part part;
    const struct pcs_planned_run **missing;
    size_t missing_n;
    struct pcs_rows rows;
};

static int fail(const char *what, const char *folder, const char *name)
{
    fprintf(stderr, "pcollsim sweep: cannot %s %s%s: %s\n", what, folder, name, strerror(errno));
    return PCS_EXIT_FAILED;
}

/** The row of summary.csv, to free(); NULL without memory. */
static char *summary_row(const struct pcs_scenario *scenario, const struct pcs_recorder *recorder,
                         const char *id)
{
    char *text = NULL, *row = NULL;
    size_t length;
    FILE *memory = open_memstream(&text, &length);
    int rc = memory ? pcs_result_summary(scenario, recorder, id, memory) : -1;

    if (memory && fclose(memory) != 0)
        rc = -1;
    if (rc == 0) {
        const char *second = strchr(text, '\n') + 1; /* behind the header */
        row = strndup(second, strcspn(second, "\n"));
    }
    free(text);
    return row;
}

static void do_run(void *context, size_t i, const atomic_bool *stop)
{
    struct work *work = context;
    const struct pcs_planned_run *run = work->missing[i];
    struct pcs_recorder recorder = {.stop = stop};
    struct pcs_scenario scenario;
    struct pcs_error error = {"out of memory"};
    char *row = NULL;

    if (work->rows.error)
        return;
    if (pcs_sweep_scenario(work->plan->sweep, run->index, &scenario, &error) == 0) {
        if (pcs_simulate(&scenario, &recorder, &error) == PCS_OK)
            row = summary_row(&scenario, &recorder, run->id);
        pcs_scenario_fini(&scenario);
    }
    if (row || !*stop)
        pcs_rows_add(&work->rows, run->id, !row, row ? row : error.text);
    free(row);
}

static bool is_in(struct pcs_sweep_part part, size_t run)
{
    return run % (size_t)part.n == (size_t)part.i - 1;
}

/** Do what is missing of the part. @return an exit code, after a message */
static int do_runs(struct work *work)
{
    const struct options *values = work->values;
    const struct pcs_plan *plan = work->plan;

    for (size_t i = 0; i < plan->runs_n; i++) {
        const struct pcs_planned_run *run = &plan->runs[i];
        if (is_in(work->part, i) && (!run->result || (run->has_failed && values->retry)))
            work->missing[work->missing_n++] = run;
    }
    if (!values->quiet)
        fprintf(stderr, "pcollsim sweep: %zu runs, %zu to do\n", plan->runs_n, work->missing_n);
    if (work->missing_n == 0)
        return PCS_EXIT_GOOD;
    pcs_results_remove(values->output);
    if (pcs_rows_open(&work->rows, values->output, work->part) < 0)
        return PCS_EXIT_FAILED;
    const int signal = pcs_batch_run(&(struct pcs_batch){.n = work->missing_n,
                                                         .threads = (int)values->jobs,
                                                         .is_quiet = values->quiet,
                                                         .what = "runs",
                                                         .work = do_run,
                                                         .context = work});
    const int rc = pcs_rows_close(&work->rows);
    if (rc < 0 || signal)
        fprintf(stderr, "pcollsim sweep: %s; the same command goes on from here\n",
                signal ? "interrupted" : "stopped");
    return signal ? 128 + signal : rc < 0 ? PCS_EXIT_FAILED : PCS_EXIT_GOOD;
}

/** What has become of the part, and of the sweep if that was the last. @return an exit code */
static int collect(const struct work *work)
{
    const struct pcs_plan *plan = work->plan;
    const char *folder = work->values->output;
    const bool is_quiet = work->values->quiet;
    const char *reason = NULL;
    size_t missing = 0, failed = 0;

    for (size_t i = 0; i < plan->runs_n; i++) {
        missing += !plan->runs[i].result;
        if (plan->runs[i].has_failed && is_in(work->part, i) && failed++ == 0)
            reason = plan->runs[i].result;
    }
    if (missing == 0 && pcs_results_write(plan, folder) < 0)
        return PCS_EXIT_FAILED;
    if (failed > 0)
        fprintf(stderr,
                "pcollsim sweep: %zu runs have failed; --retry does them again; the first: %s\n",
                failed, reason);
    if (missing == 0 && failed < plan->runs_n && !is_quiet &&
        pcs_report_show("sweep", folder, "results.csv") < 0)
        return PCS_EXIT_FAILED;
    if (missing > 0)
        fprintf(stderr, "pcollsim sweep: %zu runs of other parts are missing\n", missing);
    else if (!is_quiet || failed > 0)
        fprintf(stderr, "pcollsim sweep: the results are in %s/results.csv%s\n", folder,
                failed > 0 ? ", all reasons in failed.csv" : "");
    return failed > 0 ? PCS_EXIT_FAILED : PCS_EXIT_GOOD;
}

static int do_part(struct work *work)
{
    const char *folder = work->values->output;
    int code = PCS_EXIT_FAILED;

    if (mkdir(folder, 0777) < 0 && errno != EEXIST) {
        fail("make the folder", folder, "");
        return PCS_EXIT_BAD;
    }
    const int lock = pcs_sweep_lock(folder, work->plan, work->part);
    if (lock < 0)
        return PCS_EXIT_FAILED;
    work->missing = calloc(work->plan->runs_n, sizeof *work->missing);
    if (work->missing && pcs_rows_read(work->plan, folder) == 0)
        code = do_runs(work);
    /* One part collects at a time: the last one sees the rows of all others. */
    if (code == PCS_EXIT_GOOD && pcs_sweep_lock_results(lock) < 0)
        code = fail("lock", folder, "/lock");
    else if (code == PCS_EXIT_GOOD)
        code = pcs_rows_read(work->plan, folder) < 0 ? PCS_EXIT_FAILED : collect(work);
    free(work->missing);
    close(lock);
    return code;
}

/* ---- only to look at --------------------------------------------------------------------------
 */

static int list(const struct pcs_plan *plan)
{
    const struct pcs_sweep *sweep = plan->sweep;

    for (size_t i = 0; i < plan->runs_n; i++) {
        const struct pcs_planned_run *run = &plan->runs[i];
        printf("%s", run->id);
        pcs_plan_print_settings(sweep, run->index, stdout);
        if (sweep->repeat > 1)
            printf(" seed=%llu", (unsigned long long)run->seed);
        putchar('\n');
    }
    return PCS_EXIT_GOOD;
}

static int print_scenario(const struct pcs_plan *plan, const char *id)
{
    const struct pcs_planned_run *run =
        strlen(id) == PCS_RUN_ID_LENGTH ? pcs_plan_find(plan, id) : NULL;
    struct pcs_scenario scenario;
    struct pcs_error error;

    if (!run) {
        fprintf(stderr, "pcollsim sweep: no run %s; expected an id that --list prints\n", id);
        return PCS_EXIT_BAD;
    }
    if (pcs_sweep_scenario(plan->sweep, run->index, &scenario, &error) < 0) {
        fprintf(stderr, "%s\n", error.text);
        return PCS_EXIT_BAD;
    }
    const int rc = pcs_scenario_print(&scenario, stdout);
    pcs_scenario_fini(&scenario);
    return rc < 0 ? PCS_EXIT_FAILED : PCS_EXIT_GOOD;
}

/* ---- command ----------------------------------------------------------------------------------
 */

static int run(void *parsed, int operands_n, char **operands)
{
    const struct pcs_usage *usage = &pcs_command_sweep.usage;
    const struct options *values = parsed;
    struct pcs_sweep sweep;
    struct pcs_plan plan;
    struct work work = {.values = values, .plan = &plan, .part = {1, 1}};
    struct pcs_sweep_part *part = &work.part;
    struct pcs_error error;
    int code = PCS_EXIT_BAD;
    int end = 0;

    (void)operands_n;
    if (!values->output && !values->list && !values->scenario)
        return pcs_usage_refuse(usage, "no output folder; expected -o DIR");
    if (values->part &&
        (sscanf(values->part, "%9d/%9d%n", &part->i, &part->n, &end) != 2 || values->part[end] ||
         part->i < 1 || part->i > part->n || part->n > PCS_SWEEP_PARTS_MAX))
        return pcs_usage_refuse(usage, "--part %s: expected I/N, such as 1/8 to 8/8", values->part);
    char *path = pcs_input_file(PCS_SWEEPS, operands[0]);
    if (!path)
        return PCS_EXIT_BAD;
    if (pcs_sweep_read(&sweep, path, &error) == 0) {
        code = pcs_plan_make(&sweep, &plan);
        if (code == PCS_EXIT_GOOD)
            code = values->list       ? list(&plan)
                   : values->scenario ? print_scenario(&plan, values->scenario)
                                      : do_part(&work);
        pcs_plan_fini(&plan);
    } else {
        fprintf(stderr, "%s\n", error.text);
    }
    pcs_sweep_fini(&sweep);
    free(path);
    return code;
}

const struct pcs_command pcs_command_sweep = {
    .usage =
        {
            .name = "sweep",
            .synopsis = "SWEEP -o DIR [-j N] [--part I/N] | SWEEP --list | SWEEP --scenario ID",
            .summary = "carry out all runs of a sweep file that are missing; one CSV",
            .details =
                "SWEEP is a YAML file: a scenario, the keys that vary and their values; or the "
                "name\n"
                "of one that comes with the program: `pcollsim info sweeps` lists them. Runs are\n"
                "known by the hash of their scenario, so DIR can be shared by several sweeps.\n"
                "docs/sweeps.md describes the file and the folder.",
            .options = options,
            .operands_min = 1,
            .operands_max = 1,
        },
    .values_size = sizeof(struct options),
    .run = run,
};
