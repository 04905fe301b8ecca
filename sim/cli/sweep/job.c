/*
 * pcollsim sweep-job: single runs of the sweep in the current directory, for a scheduler of the
 * user's own. `pcollsim sweep --dry-run` writes their scenarios, and `--collect` gathers them.
 */
#include <signal.h>
#include <sys/prctl.h>

#include "sim/base/version/version.h"
#include "sim/cli/messages.h"
#include "sim/cli/option_values.h"
#include "sim/cli/policy_option.h"
#include "sim/run/batch.h"
#include "sim/run/store/identity.h"
#include "sim/run/store/stored_run.h"
#include "sim/studies/sweep/launcher_file.h"
#include "sim/studies/sweep/rows.h"

struct job {
    const char *time_limit, *policy;
    bool redo_stale, tied;

    char **ids;
    int ids_n;
    double time_limit_s;
    struct pcs_policy_source policy_source;
    struct pcs_launcher_options launcher;
    bool has_failed, lacks_policy;
    struct pcs_data_digest data;            /* of the current run */
    char content_id[PCS_RUN_ID_LENGTH + 1]; /* likewise */
    struct pcs_policy_identity identity;    /* likewise */
    bool is_done;                           /* likewise */
};

#define VALUE(member) .offset = offsetof(struct job, member)

/* clang-format off */
static const struct pcs_option options[] = {
    {.name = "time-limit", .argument = "TIME", .type = PCS_OPTION_TEXT, VALUE(time_limit),
     .help = "fail a run that takes more real time, such as 600s"},
    {.name = "policy", .argument = "FILE", .type = PCS_OPTION_TEXT, VALUE(policy),
     .help = "the program behind collective.policy; default: the variable PCOLLSIM_POLICY"},
    {.name = "redo-stale", .type = PCS_OPTION_FLAG, VALUE(redo_stale),
     .help = "also repeat the runs that another build of pcollsim stored"},
    {.name = "tied", .type = PCS_OPTION_FLAG, VALUE(tied),
     .help = "stop when the parent process ends"},
    {.name = NULL},
};
/* clang-format on */

static int note_stored(void *context, const struct pcs_stored_run *run)
{
    struct job *job = context;
    const bool is_same =
        *run->policy.digest && !*job->identity.digest
            ? strcmp(run->policy.other_data, job->identity.other_data) == 0
            : !pcs_stored_run_has_other_data(run, job->data.bytes, job->content_id);

    job->is_done = is_same && (!job->redo_stale || strcmp(run->program, pcs_version_text()) == 0);
    return 0;
}

static void store_failure(const struct job *job, const struct pcs_execution *execution)
{
    char id[PCS_RUN_ID_LENGTH + 1];
    struct pcs_rows rows;
    struct pcs_error error;

    if (pcs_scenario_run_id(execution->scenario, id) < 0)
        return;
    enum pcs_status status =
        pcs_rows_open(&rows, ".", (struct pcs_sweep_part){1, 1}, false, &error);
    if (status == PCS_OK) {
        pcs_rows_add(&rows, id, &job->data, &job->identity, execution);
        status = pcs_rows_close(&rows, &error);
    }
    if (status != PCS_OK)
        pcs_notify(&execution->notices, "%s", error.text);
}

static void run_unless_done(struct job *job, const char *id, struct pcs_execution *execution,
                            const atomic_bool *stop)
{
    job->data = pcs_data_digest(execution->scenario);
    job->is_done = false;
    if (pcs_content_id(execution->scenario, &job->data, job->content_id) < 0 ||
        pcs_policy_identify(execution->scenario, &job->identity) < 0) {
        execution->status = PCS_FAIL(&execution->error, "out of memory");
        return;
    }
    execution->status = pcs_stored_folder_read("runs", id, note_stored, job, &execution->error);
    if (execution->status != PCS_OK || job->is_done)
        return;
    execution->status = pcs_policy_check_file(execution->scenario, &execution->error);
    job->lacks_policy |= execution->status != PCS_OK;
    if (execution->status != PCS_OK)
        return;
    pcs_machine_check_environment(execution->machine, &execution->notices);
    pcs_execute(execution, stop);
    if (execution->status != PCS_OK && !*stop)
        store_failure(job, execution);
    if (execution->status == PCS_OK)
        execution->status = pcs_launcher_file_write(&job->launcher, ".", &execution->error);
}

static void do_run(void *context, size_t i, const atomic_bool *stop)
{
    struct job *job = context;
    const char *id = job->ids[i];
    const struct pcs_file_path folder = pcs_path("runs/%s", id);
    struct pcs_scenario scenario;
    struct pcs_execution execution = {.scenario = &scenario,
                                      .folder = folder.text,
                                      .force = true,
                                      .warns_of_locks = i == 0,
                                      .announced_runs = job->ids_n == 1,
                                      .options_hint = "These are options of `pcollsim sweep`.",
                                      .notices = pcs_cli_notices("sweep-job"),
                                      .time_limit_s = job->time_limit_s,
                                      .status = PCS_BAD_INPUT};

    if (pcs_scenario_load(pcs_path("scenarios/%s.yaml", id).text, NULL, 0, &scenario,
                          &execution.error) == 0) {
        if (scenario.collective.policy)
            scenario.policy_file = pcs_policy_source_file(&job->policy_source);
        execution.machine = pcs_simulator_for(&scenario);
        job->launcher.stop = stop;
        if (execution.machine != PCS_ON_SMPI ||
            pcs_launcher_options_adopt(&job->launcher, &scenario, &execution.error) == PCS_OK)
            run_unless_done(job, id, &execution, stop);
        pcs_scenario_fini(&scenario);
    }
    if (execution.status != PCS_OK) {
        fprintf(stderr, "pcollsim sweep-job: run %s: %s\n", id, execution.error.text);
        job->has_failed = true;
    }
    printf("%s %s\n", execution.status == PCS_OK ? "done" : "failed", id);
    fflush(stdout);
}

static int run(void *parsed, int operands_n, char **operands)
{
    const struct pcs_usage *usage = &pcs_command_sweep_job.usage;
    struct job *job = parsed;

    if (pcs_time_limit_option(usage, job->time_limit, &job->time_limit_s) != PCS_EXIT_GOOD)
        return PCS_EXIT_BAD;
    for (int i = 0; i < operands_n; i++) {
        if (!pcs_stored_run_has_id(operands[i]) || operands[i][PCS_RUN_ID_LENGTH])
            return pcs_usage_refuse(usage, "%s is not a run id", operands[i]);
    }
    if (pcs_policy_option("sweep-job", job->policy, true, &job->policy_source) != PCS_EXIT_GOOD)
        return PCS_EXIT_BAD;
    if (job->tied)
        prctl(PR_SET_PDEATHSIG, SIGTERM);
    job->ids = operands;
    job->ids_n = operands_n;
    job->launcher.time_limit_s = job->time_limit_s;
    const int signal = pcs_batch_run(
        &(struct pcs_batch){.n = (size_t)operands_n, .threads = 1, .work = do_run, .context = job});
    pcs_launcher_options_fini(&job->launcher);
    if (!signal && job->lacks_policy)
        return PCS_EXIT_BAD;
    return signal ? 128 + signal : job->has_failed ? PCS_EXIT_FAILED : PCS_EXIT_GOOD;
}

const struct pcs_command pcs_command_sweep_job = {
    .usage =
        {
            .name = "sweep-job",
            .synopsis = "ID...",
            .summary = "execute single runs of the sweep in the current directory",
            .details =
                "Each ID names a file scenarios/ID.yaml, which `pcollsim sweep --dry-run` writes.\n"
                "The result goes to runs/ID, unless it is there already. The command prints\n"
                "\"done ID\" or \"failed ID\" for each run.",
            .options = options,
            .operands_min = 1,
            .operands_max = INT_MAX,
        },
    .values_size = sizeof(struct job),
    .run = run,
};
