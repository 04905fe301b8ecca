#include "sim/tools/validate/runs.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "platforms/slow_hosts.h"
#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"
#include "sim/machine/built_in.h"
#include "sim/run/estimate/cost.h"
#include "sim/run/launch/launch.h"
#include "sim/run/launcher_options.h"
#include "sim/run/rank/rehearsal.h"
#include "sim/run/rank/simulation.h"
#include "sim/run/results/folder.h"

/* Free messages have the fastest links that a model accepts. */
#define FREE_BYTES_PER_S 2e12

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

/* ---- free messages on the built-in machine --------------------------------------------------- */

static void run_rank(void *simulation, struct pcoll_host *host)
{
    pcs_simulation_rank(simulation, host);
}

/** Only the machine gets the other network, because the scenario's platform also selects costs. */
static enum pcs_status run_built_in(struct pcs_simulation *simulation, struct pcs_error *error)
{
    const int ranks = simulation->scaled.ranks;
    const struct pcs_times times = {.n = 1, .lines = {{.bytes_per_s = FREE_BYTES_PER_S}}};
    const struct pcs_platform_spec one_node = {.model = PCS_PLATFORM_GPUS,
                                               .gpus = ranks,
                                               .ranks_per_node = ranks,
                                               .inside = times,
                                               .between = times};
    struct pcs_network *network = pcs_network_create(&one_node, ranks);
    int *places = network ? pcs_placement_places(&one_node, PCS_PLACEMENT_BLOCK, ranks) : NULL;
    const struct pcs_built_in machine = {.ranks = ranks,
                                         .network = network,
                                         .places = places,
                                         .body = run_rank,
                                         .argument = simulation,
                                         .stop = simulation->recorder->stop};
    enum pcs_status status = places ? PCS_FAILED : PCS_FAIL_MEMORY(error);

    if (places && pcs_built_in_run(&machine, error->text, sizeof error->text) == 0)
        status = pcs_simulation_finish(simulation, error);
    pcs_network_destroy(network);
    free(places);
    return status;
}

/* ---- free messages under SMPI, which kind mpi needs ------------------------------------------ */

static int write_platform(const struct pcs_scenario *scenario, FILE *out)
{
    return fprintf(out,
                   "<?xml version='1.0'?>\n"
                   "<!DOCTYPE platform SYSTEM \"https://simgrid.org/simgrid.dtd\">\n"
                   "<platform version=\"4.1\">\n"
                   "<config><prop id=\"smpi/bw-factor\" value=\"0:1\"/></config>\n"
                   "<cluster id=\"all\" prefix=\"host\" suffix=\"\" radical=\"0-%d\" speed=\"1Gf\" "
                   "bw=\"%.0fBps\" lat=\"0s\"/>\n"
                   "</platform>\n",
                   scenario->ranks - 1, FREE_BYTES_PER_S);
}

static int write_hosts(const struct pcs_scenario *scenario, FILE *out)
{
    for (int rank = 0; rank < scenario->ranks; rank++)
        fprintf(out, "host%d\n", rank);
    return ferror(out) ? -1 : 0;
}

static enum pcs_status run_smpi(const struct pcs_scenario *scenario, const char *folder,
                                struct pcs_recorder *recorder, struct pcs_error *error)
{
    struct pcs_scenario copy = *scenario;

    if (pcs_launch_write_file(scenario, folder, PCS_PLATFORM_XML, write_platform, error) < 0 ||
        pcs_launch_write_file(scenario, folder, PCS_HOSTS_TXT, write_hosts, error) < 0)
        return PCS_FAILED;
    [[gnu::cleanup(pcs_free)]] char *file =
        pcs_path_absolute(pcs_path("%s/" PCS_PLATFORM_XML, folder).text);
    [[gnu::cleanup(pcs_free)]] char *hosts =
        pcs_path_absolute(pcs_path("%s/" PCS_HOSTS_TXT, folder).text);
    if (!file || !hosts)
        return PCS_FAIL(error, "cannot find the platform files in %s", folder);
    copy.placement = PCS_PLACEMENT_BLOCK;
    copy.simgrid_options = (struct pcs_simgrid_options){}; /* They depend on the platform. */
    copy.matches_launcher = false;
    copy.platform =
        (struct pcs_platform_spec){.model = PCS_PLATFORM_FILE, .file = file, .hostfile = hosts};
    return pcs_simulate_on(PCS_ON_SMPI, &copy, recorder, error);
}

static enum pcs_status simulate_mpi(const struct pcs_scenario *scenario,
                                    struct pcs_recorder *recorder, struct pcs_error *error)
{
    if (pcs_platform_has_slow_hosts(&scenario->platform) || scenario->replica_gpus > 1)
        return PCS_REFUSE(error, "kind mpi needs its network model for slow hosts and replicas");
    [[gnu::cleanup(pcs_free)]] char *folder = pcs_temporary_folder(error);
    if (!folder)
        return PCS_FAILED;
    const enum pcs_status status = run_smpi(scenario, folder, recorder, error);
    pcs_folder_remove(folder);
    return status;
}

/** Simulate on one switch without latency, to learn whether a figure depends on the network.
 * Compute times, delays, host costs and the schedule stay those of the scenario. */
static enum pcs_status simulate_with_free_messages(const struct pcs_scenario *scenario,
                                                   struct pcs_recorder *recorder,
                                                   struct pcs_error *error)
{
    struct pcs_simulation *simulation = NULL;

    if (scenario->collective.kind == PCS_KIND_MPI)
        return simulate_mpi(scenario, recorder, error);
    enum pcs_status status = pcs_simulation_create(scenario, recorder, NULL, &simulation, error);
    if (status == PCS_OK && simulation->rehearsal)
        status = run_built_in(simulation->rehearsal->simulation, error);
    if (status == PCS_OK && simulation->rehearsal)
        status = pcs_rehearsal_conclude(simulation, error);
    if (status == PCS_OK)
        status = run_built_in(simulation, error);
    pcs_simulation_destroy(simulation);
    return status;
}

/* ---- all runs -------------------------------------------------------------------------------- */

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

    task->run->has_free_figures =
        simulate_with_free_messages(&task->run->scenario, &recorder, &task->free_error) == PCS_OK;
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
