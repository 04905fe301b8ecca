/*
 * pcollsim sweep: many runs from one file, in one process.
 */
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/cli/data_files.h"
#include "sim/cli/sweep/collect.h"
#include "sim/cli/sweep/show.h"
#include "sim/sweep/local.h"
#include "sim/sweep/lookup.h"
#include "sim/sweep/remote.h"
#include "sim/sweep/results.h"
#include "sim/sweep/sweep_folder.h"
#include "sim/sweep/unfinished.h"
#include "sim/version/installed.h"

/* Nobody wants more by intention, and they fit into memory. */
#define COMBINATIONS_MAX 1000000

/* ---- runs -------------------------------------------------------------------------------------
 */

/** Read the folder and select the runs to do. @return an exit code, after a message */
static int find_work(struct pcs_plan *plan, const struct pcs_sweep_options *options, size_t *n)
{
    const int code = pcs_lookup_runs(plan, options->output);

    if (code != PCS_EXIT_GOOD)
        return code;
    *n = options->collect ? 0 : pcs_lookup_select(plan, options);
    pcs_lookup_print_notices(plan);
    if (!options->quiet && !options->collect)
        fprintf(stderr, "pcollsim sweep: %zu runs, %zu to do\n", plan->runs_n, *n);
    return PCS_EXIT_GOOD;
}

static int do_part(struct pcs_plan *plan, const struct pcs_sweep_options *options,
                   struct pcs_sweep_lock *lock)
{
    size_t n = 0;
    int code = pcs_sweep_lock_part(lock, plan, options->part);

    if (code == PCS_EXIT_GOOD)
        code = find_work(plan, options, &n);
    if (code != PCS_EXIT_GOOD || n == 0)
        return code;
    code = pcs_sweep_mark_unfinished(plan, options->output);
    return code == PCS_EXIT_GOOD ? pcs_sweep_run_local(plan, options, lock) : code;
}

/** Leave the runs to other processes, which lock the folder themselves.
 *  @param is_running  set if the results come only after this command has ended */
static int delegate(struct pcs_plan *plan, const struct pcs_sweep_options *options,
                    bool *is_running)
{
    size_t n = 0;
    int code = find_work(plan, options, &n);

    *is_running = options->dry_run;
    if (code != PCS_EXIT_GOOD || n == 0)
        return code;
    if (options->dry_run)
        return pcs_sweep_show_commands(plan, options);
    if (options->engine == PCS_ENGINE_HOSTS)
        return pcs_sweep_run_on_hosts(plan, options);
    return pcs_sweep_run_on_slurm(plan, options, is_running);
}

static int open_folder(const struct pcs_sweep_options *options, struct pcs_sweep_lock *lock)
{
    const char *folder = options->output;

    if (options->collect ? access(folder, R_OK) < 0 : mkdir(folder, 0777) < 0 && errno != EEXIST) {
        fprintf(stderr, "pcollsim sweep: cannot %s the folder %s: %s\n",
                options->collect ? "read" : "make", folder, strerror(errno));
        return PCS_EXIT_BAD;
    }
    const int code = pcs_results_check(folder);
    return code == PCS_EXIT_GOOD ? pcs_sweep_lock_open(lock, folder) : code;
}

static int work_in_folder(struct pcs_plan *plan, const struct pcs_sweep_options *options)
{
    struct pcs_sweep_lock lock;
    bool is_running = false;
    int code = open_folder(options, &lock);

    if (code != PCS_EXIT_GOOD)
        return code;
    if (options->engine == PCS_ENGINE_LOCAL && !options->dry_run && !options->collect)
        code = do_part(plan, options, &lock);
    else
        code = delegate(plan, options, &is_running);
    if (code == PCS_EXIT_GOOD && !is_running) {
        /* One part collects at a time: the last one sees the rows of all others. */
        pcs_sweep_lock_results(&lock);
        code = pcs_sweep_collect(plan, options);
    }
    close(lock.fd);
    return code;
}

/* ---- command ----------------------------------------------------------------------------------
 */

static int show(struct pcs_plan *plan, const struct pcs_sweep_options *options)
{
    const int code = options->output ? pcs_lookup_runs(plan, options->output) : PCS_EXIT_GOOD;

    if (code != PCS_EXIT_GOOD)
        return code;
    return options->list ? pcs_sweep_show_list(plan, options->output)
                         : pcs_sweep_show_scenario(plan, options->scenario);
}

static bool is_shipped(const char *path)
{
    const char *slash = strrchr(path, '/');
    char *shipped = pcs_installed_data(pcs_path(PCS_SWEEPS "/%s", slash ? slash + 1 : path).text);
    const bool is_same = shipped && pcs_path_is_same(path, shipped);

    free(shipped);
    return is_same;
}

static void choose_defaults(struct pcs_sweep *sweep, const struct pcs_sweep_options *options)
{
    static const char old_folder[] = "the existing sweep folder";
    const bool is_old = options->output && pcs_sweep_folder_is_format_0(options->output);

    if (is_old || sweep->overrides_n > 0)
        pcs_sweep_find_origin(sweep, is_old ? old_folder : NULL);
    /* The key `format` of a shipped sweep came with an upgrade; it is not the user's choice. */
    if (is_old && sweep->overrides_n == 0 && is_shipped(options->path)) {
        sweep->origin.is_format_0 = true;
        sweep->origin.evidence = old_folder;
    }
    if (sweep->origin.evidence && sweep->origin.uses_defaults)
        fprintf(stderr,
                "%s: note: %s selects the defaults of release 0.1.0 for barrier (true) and "
                "collective.schedule; add \"format: 1\" for today's defaults, or \"format: 0\" to "
                "keep these\n",
                options->path, sweep->origin.evidence);
}

static int run_sweep(struct pcs_sweep *sweep, struct pcs_sweep_options *options)
{
    struct pcs_plan plan;

    if (pcs_sweep_options_merge(options, sweep) != PCS_EXIT_GOOD)
        return PCS_EXIT_BAD;
    if (sweep->count > COMBINATIONS_MAX && !options->yes) {
        fprintf(stderr, "pcollsim sweep: %" PRIu64 " combinations; expected at most %d, or --yes\n",
                sweep->count, COMBINATIONS_MAX);
        return PCS_EXIT_BAD;
    }
    choose_defaults(sweep, options);
    int code = pcs_plan_make(sweep, options->machine_name ? &options->machine : NULL, &plan);
    plan.needs_folders = options->keep_runs || sweep->origin.is_format_0;
    plan.writes_folders = plan.needs_folders || sweep->has_trace_key;
    if (code == PCS_EXIT_GOOD)
        code = options->list || options->scenario ? show(&plan, options)
                                                  : work_in_folder(&plan, options);
    pcs_plan_fini(&plan);
    return code;
}

static int run(void *parsed, int operands_n, char **operands)
{
    struct pcs_sweep_options *options = parsed;
    struct pcs_sweep sweep;
    struct pcs_error error;
    int code = PCS_EXIT_BAD;

    (void)operands_n;
    if (pcs_sweep_options_check(options) != PCS_EXIT_GOOD)
        return PCS_EXIT_BAD;
    char *path = pcs_input_file(PCS_SWEEPS, operands[0]);
    if (!path)
        return PCS_EXIT_BAD;
    options->path = path;
    if (pcs_sweep_read(&sweep, path, &error) == 0)
        code = run_sweep(&sweep, options);
    else
        fprintf(stderr, "%s\n", error.text);
    pcs_sweep_fini(&sweep);
    free(path);
    return code;
}

const struct pcs_command pcs_command_sweep = {
    .usage =
        {
            .name = "sweep",
            .synopsis = "SWEEP -o DIR [-j N] [--part I/N] | SWEEP --list | SWEEP --scenario ID",
            .summary = "run a parameter sweep and collect its results in one CSV file",
            .details =
                "SWEEP is a YAML file with a scenario and the values of the keys that vary, or "
                "the\n"
                "name of a shipped sweep (see `pcollsim info sweeps`). The results go to\n"
                "DIR/results.csv. Repeating the command resumes the sweep: it runs only what is\n"
                "missing, or what depends on a data file that has changed. docs/sweeps.md "
                "describes\n"
                "the file and the folder.",
            .options = pcs_sweep_option_table,
            .operands_min = 1,
            .operands_max = 1,
        },
    .values_size = sizeof(struct pcs_sweep_options),
    .run = run,
};
