#include "sim/sweep/local.h"

#include <math.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "sim/app/batch.h"
#include "sim/app/estimate/estimate.h"
#include "sim/sweep/rows.h"

struct work {
    const struct pcs_sweep_options *options;
    const struct pcs_plan *plan;
    const struct pcs_planned_run **runs;
    struct pcs_rows rows;
    atomic_bool has_changed_input;

    pthread_mutex_t mutex;
    pthread_cond_t memory_released;
    uint64_t free_bytes; /* of the --memory budget */
};

/** Wait until the run fits into the budget beside those under way, and simulate it. */
static void execute_within_budget(struct work *work, double estimate,
                                  struct pcs_execution *execution, const atomic_bool *stop)
{
    const double budget = (double)work->options->memory_bytes;

    if (estimate > budget) {
        pcs_error_set(&execution->error,
                      "it needs about %.0f MiB of memory, and --memory allows %.4g MiB",
                      ceil(estimate / 0x1p20), budget / 0x1p20);
        execution->status = PCS_FAILED;
        return;
    }
    const uint64_t bytes = (uint64_t)estimate;
    pthread_mutex_lock(&work->mutex);
    while (work->free_bytes < bytes)
        pthread_cond_wait(&work->memory_released, &work->mutex);
    work->free_bytes -= bytes;
    pthread_mutex_unlock(&work->mutex);

    pcs_execute(execution, stop);

    pthread_mutex_lock(&work->mutex);
    work->free_bytes += bytes;
    pthread_cond_broadcast(&work->memory_released);
    pthread_mutex_unlock(&work->mutex);
}

/* Files are read again for each run, and the user may have edited them since the sweep began. */
static bool is_as_planned(const struct pcs_planned_run *run, const struct pcs_scenario *scenario)
{
    char id[PCS_RUN_ID_LENGTH + 1];

    return pcs_scenario_run_id(scenario, id) == 0 && strcmp(id, run->id) == 0 &&
           strcmp(pcs_data_digest(scenario).text, run->data.text) == 0;
}

static void run_scenario(struct work *work, const struct pcs_planned_run *run,
                         const struct pcs_scenario *scenario, const atomic_bool *stop)
{
    const struct pcs_file_path folder = pcs_plan_run_folder(work->plan, run, work->options->output);
    struct pcs_execution execution = {.scenario = scenario,
                                      .machine = run->machine,
                                      .folder = work->plan->writes_folders ? folder.text : NULL,
                                      .force = true,
                                      .is_secondary = !work->plan->needs_folders,
                                      .time_limit_s = work->options->time_limit_s};

    if (work->options->memory_bytes)
        execute_within_budget(work, pcs_estimate_memory(scenario, run->machine, execution.folder),
                              &execution, stop);
    else
        pcs_execute(&execution, stop);
    if (execution.status != PCS_OK && *stop)
        return;
    if (execution.status != PCS_OK && pcs_plan_is_done(run))
        fprintf(stderr,
                "pcollsim sweep: run %s keeps its stored result, because repeating it failed: %s\n",
                run->id, execution.error.text);
    pcs_rows_add(&work->rows, run->id, &run->data, &execution);
}

static void do_run(void *context, size_t i, const atomic_bool *stop)
{
    struct work *work = context;
    const struct pcs_planned_run *run = work->runs[i];
    struct pcs_scenario scenario;
    struct pcs_error error;

    if (work->rows.error || work->has_changed_input)
        return;
    if (pcs_sweep_scenario(work->plan->sweep, run->index, &scenario, &error) < 0) {
        fprintf(stderr, "%s\n", error.text);
        work->has_changed_input = true;
        return;
    }
    if (is_as_planned(run, &scenario))
        run_scenario(work, run, &scenario, stop);
    else
        work->has_changed_input = true;
    pcs_scenario_fini(&scenario);
}

static int run_batch(struct work *work)
{
    const struct pcs_plan *plan = work->plan;
    struct pcs_batch batch = {.threads = (int)work->options->jobs,
                              .is_quiet = work->options->quiet,
                              .what = "runs",
                              .work = do_run,
                              .context = work};
    enum pcs_simulator other_machine = PCS_ON_SMPI;

    for (const struct pcs_planned_run *run = plan->runs; run < plan->runs + plan->runs_n; run++) {
        if (run->is_selected)
            work->runs[batch.n++] = run;
        if (run->is_selected && run->machine != PCS_ON_SMPI)
            other_machine = run->machine;
    }
    pcs_machine_print_notes("sweep", other_machine);
    const int signal = pcs_batch_run(&batch);
    const bool is_stopped = pcs_rows_close(&work->rows) < 0 || work->has_changed_input;
    if (work->has_changed_input)
        fprintf(stderr, "pcollsim sweep: the scenario or a data file changed during the sweep\n");
    if (is_stopped || signal)
        fprintf(stderr, "pcollsim sweep: %s; the same command goes on from here\n",
                signal ? "interrupted" : "stopped");
    return signal ? 128 + signal : is_stopped ? PCS_EXIT_FAILED : PCS_EXIT_GOOD;
}

int pcs_sweep_run_local(const struct pcs_plan *plan, const struct pcs_sweep_options *options,
                        const struct pcs_sweep_lock *lock)
{
    struct work work = {.options = options,
                        .plan = plan,
                        .runs = calloc(plan->runs_n, sizeof *work.runs),
                        .mutex = PTHREAD_MUTEX_INITIALIZER,
                        .memory_released = PTHREAD_COND_INITIALIZER,
                        .free_bytes = options->memory_bytes};
    int code = PCS_EXIT_FAILED;

    if (plan->writes_folders) /* If this fails, each run reports why. */
        mkdir(pcs_path("%s/runs", options->output).text, 0777);
    if (!work.runs)
        fprintf(stderr, "pcollsim sweep: out of memory\n");
    else if (pcs_rows_open(&work.rows, options->output, options->part, lock->is_reliable) == 0)
        code = run_batch(&work);
    free(work.runs);
    return code;
}
