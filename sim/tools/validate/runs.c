#include "sim/tools/validate/runs.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/base/text/allocate.h"
#include "sim/run/estimate/cost.h"
#include "sim/run/launcher_options.h"
#include "sim/tools/validate/free_messages.h"

struct task {
    const struct pcs_experiment *experiment;
    struct pcs_experiment_run *run;
    char id[PCS_RUN_ID_LENGTH + 1];
    bool wants_free_figures;
    struct pcs_error free_error; /* why the run has none */
};

struct work {
    const struct pcs_experiment_list *list;
    const struct pcs_validate_request *request;
    struct task *tasks;
    size_t tasks_n;
    struct pcs_launcher_options launcher;
};

struct pcs_file_path pcs_experiment_directory(const struct pcs_experiment_list *list,
                                              const struct pcs_experiment *e, const char *directory)
{
    return list->n > 1 ? pcs_path("%s/%s", directory, e->name) : pcs_path("%s", directory);
}

static enum pcs_status add_tasks(struct work *work, const struct pcs_experiment *e,
                                 struct pcs_error *error)
{
    for (struct pcs_experiment_run *run = e->runs; run < e->runs + e->runs_n; run++) {
        struct task task = {.experiment = e, .run = run};
        if (run->is_excluded)
            continue;
        task.wants_free_figures = pcs_experiment_run_is_tested(e, (uint64_t)(run - e->runs));
        if (pcs_simulator_for(&run->scenario) == PCS_ON_SMPI &&
            pcs_launcher_options_adopt(&work->launcher, &run->scenario, error) != PCS_OK)
            return PCS_FAILED;
        pcs_scenario_run_id(&run->scenario, task.id);
        *PCS_PUSH(work->tasks, work->tasks_n) = task;
    }
    return PCS_OK;
}

/* Two combinations can be the same run, and only one thread may write its folder. */
static bool is_repeat(const struct work *work, const struct task *task)
{
    for (const struct task *other = work->tasks; other < task; other++) {
        if (other->experiment == task->experiment && strcmp(other->id, task->id) == 0)
            return true;
    }
    return false;
}

static void repeat_with_free_messages(struct task *task, const atomic_bool *stop)
{
    struct pcs_recorder recorder = {.stop = stop};

    task->run->has_free_figures = pcs_simulate_with_free_messages(&task->run->scenario, &recorder,
                                                                  &task->free_error) == PCS_OK;
    task->run->free_figures = recorder.figures;
}

static void do_task(void *context, size_t i, const atomic_bool *stop)
{
    const struct work *work = context;
    struct task *task = &work->tasks[i];
    const char *directory = work->request->directory;
    struct pcs_experiment_run *run = task->run;
    struct pcs_file_path folder;
    struct pcs_execution execution = {.scenario = &run->scenario,
                                      .machine = pcs_simulator_for(&run->scenario),
                                      .force = true,
                                      .warns_of_locks = i == 0,
                                      .notices = work->request->notices};

    if (directory && !is_repeat(work, task)) {
        folder = pcs_path("%s/runs/%s",
                          pcs_experiment_directory(work->list, task->experiment, directory).text,
                          task->id);
        execution.folder = folder.text;
    }
    pcs_execute_with_details(&execution, stop, &run->details);
    run->status = execution.status;
    run->error = execution.error;
    run->figures = execution.outcome.figures;
    if (run->status == PCS_OK && task->wants_free_figures)
        repeat_with_free_messages(task, stop);
}

static enum pcs_status do_tasks(struct work *work, int *signal, struct pcs_error *error)
{
    struct pcs_batch batch = {
        .n = work->tasks_n, .display = work->request->display, .work = do_task, .context = work};
    size_t failed = 0;

    for (size_t i = 0; i < work->tasks_n; i++) {
        const struct pcs_scenario *s = &work->tasks[i].run->scenario;
        /* The repetition with free messages may use built-in, which takes the most addresses. */
        batch.address_bytes =
            fmax(batch.address_bytes,
                 pcs_estimate_address_bytes(s, PCS_ON_BUILT_IN, work->request->directory));
    }
    *signal = pcs_batch_run(&batch);
    if (*signal)
        return PCS_FAIL(error, "interrupted; no result");
    for (size_t i = 0; i < work->tasks_n; i++) {
        const struct pcs_experiment_run *run = work->tasks[i].run;
        if (run->status == PCS_OK && work->tasks[i].wants_free_figures && !run->has_free_figures)
            pcs_notify(&work->request->notices, "%s: no result with free messages: %s",
                       run->scenario.name, work->tasks[i].free_error.text);
        if (run->status == PCS_OK)
            continue;
        pcs_notify(&work->request->notices, "%s: %s", run->scenario.name, run->error.text);
        failed++;
    }
    return failed ? PCS_FAIL(error, "%zu of %zu runs failed", failed, work->tasks_n) : PCS_OK;
}

enum pcs_status pcs_validate_simulate(const struct pcs_experiment_list *list,
                                      const struct pcs_validate_request *request, int *signal,
                                      struct pcs_error *error)
{
    struct work work = {.list = list, .request = request};
    enum pcs_status status = PCS_OK;

    for (int i = 0; status == PCS_OK && i < list->n; i++)
        status = add_tasks(&work, &list->experiments[i], error);
    *signal = work.launcher.signal;
    pcs_launcher_options_fini(&work.launcher);
    if (status == PCS_OK)
        status = do_tasks(&work, signal, error);
    for (int i = 0; i < list->n; i++)
        pcs_experiment_compare(&list->experiments[i]);
    free(work.tasks);
    return status;
}
