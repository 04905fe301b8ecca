/*
 * pcollsim run: a scenario in, a result folder out.
 */
#define _GNU_SOURCE /* asprintf */
#include <stdlib.h>
#include <string.h>

#include "sim/app/launch/smpirun.h"
#include "sim/app/results/result_folder.h"
#include "sim/app/simulate.h"
#include "sim/cli/batch.h"
#include "sim/cli/command.h"
#include "sim/cli/data_files.h"
#include "sim/cli/report/report_table.h"
#include "sim/cli/run/bracket.h"
#include "sim/cli/signals.h"
#include "sim/cli/words.h"
#include "sim/scenario/cluster.h"

struct run {
    struct pcs_option_list set;
    const char *output, *platform, *machine;
    bool force, dry_run, bracket, is_quiet;

    struct pcs_scenario scenario;
    enum pcs_simulator simulator;
    struct pcs_result_folder result;
    enum pcs_status status;
    struct pcs_error error; /**< of a status that is not PCS_OK */
};

#define VALUE(member) .offset = offsetof(struct run, member)

/* clang-format off */
static const struct pcs_option options[] = {
    {.name = "set", .argument = "KEY=VALUE", .type = PCS_OPTION_LIST, VALUE(set),
     .help = "override a key of the scenario; may be repeated"},
    {.name = "platform", .argument = "NAME", .type = PCS_OPTION_TEXT, VALUE(platform),
     .help = "model or preset instead of the scenario's `platform:`, such as h100-ndr"},
    {.name = "output", .letter = 'o', .argument = "DIR", .type = PCS_OPTION_TEXT, VALUE(output),
     .help = "result folder; default: NAME-RUNID here"},
    {.name = "force", .type = PCS_OPTION_FLAG, VALUE(force),
     .help = "replace an old result folder, once the new run is good"},
    {.name = "machine", .argument = "NAME", .type = PCS_OPTION_TEXT, VALUE(machine),
     .help = "built-in, smpi (SimGrid's) or mpi (for real); default: built-in, or else smpi"},
    {.name = "dry-run", .type = PCS_OPTION_FLAG, VALUE(dry_run),
     .help = "print a line that runs it under smpirun; with -o, DIR is made ready for it"},
    {.name = "bracket", .type = PCS_OPTION_FLAG, VALUE(bracket),
     .help = "print the figures under both renderings of aries side by side; no result folder"},
    {.name = "quiet", .letter = 'q', .type = PCS_OPTION_FLAG, VALUE(is_quiet),
     .help = "no progress and no word of success on stderr"},
    {.name = NULL},
};
/* clang-format on */

static int fail(const char *why)
{
    fprintf(stderr, "pcollsim run: %s\n", why);
    return PCS_EXIT_FAILED;
}

/** Say why there is no result; what is wrong with the input stands alone, as a scenario's errors
 *  do. @return the exit code */
static int explain(const struct run *run)
{
    if (run->status == PCS_BAD_INPUT)
        fprintf(stderr, "%s\n", run->error.text);
    else
        fail(run->error.text);
    return (int)run->status;
}

/* ---- what is asked for ------------------------------------------------------------------------
 */

/** @return an exit code, after a message */
static int choose_simulator(struct run *run)
{
    const struct pcs_usage *usage = &pcs_command_run.usage;
    enum pcs_simulator simulator = PCS_ON_BUILT_IN;

    run->simulator = run->dry_run ? PCS_ON_SMPI : pcs_simulator_for(&run->scenario);
    if (!run->machine)
        return PCS_EXIT_GOOD;
    while (simulator < PCS_SIMULATORS && strcmp(run->machine, pcs_simulator_name(simulator)) != 0)
        simulator++;
    if (simulator == PCS_SIMULATORS)
        return pcs_usage_refuse(usage, "--machine %s; expected built-in, smpi or mpi",
                                run->machine);
    if (run->dry_run && simulator != PCS_ON_SMPI)
        return pcs_usage_refuse(usage,
                                "--dry-run prints a line for smpirun; expected --machine smpi");
    run->simulator = simulator;
    return PCS_EXIT_GOOD;
}

/** @return an exit code, after a message */
static int load(struct run *run, const char *operand)
{
    char *path = pcs_input_file(PCS_SCENARIOS, operand);
    struct pcs_words overrides = {0};

    if (!path)
        return PCS_EXIT_BAD;
    if (run->platform)
        pcs_words_add(&overrides, "platform={%s: \"%s\"}", pcs_cluster_key(run->platform),
                      run->platform);
    for (int i = 0; i < run->set.items_n; i++)
        pcs_words_add(&overrides, "%s", run->set.items[i]);
    pcs_error_set(&run->error, "out of memory");
    if (overrides.failed || pcs_scenario_load(path, (const char *const *)overrides.items,
                                              overrides.items_n, &run->scenario, &run->error) < 0)
        run->status = PCS_BAD_INPUT;
    pcs_words_fini(&overrides);
    free(path);
    if (run->status != PCS_OK)
        return explain(run);
    if (run->scenario.left_out)
        fputs(run->scenario.left_out, stderr);
    return choose_simulator(run);
}

/* ---- the run ----------------------------------------------------------------------------------
 */

static void simulate(void *context, size_t i, const atomic_bool *stop)
{
    struct run *run = context;

    (void)i;
    run->result.recorder.stop = stop;
    run->status =
        pcs_simulate_on(run->simulator, &run->scenario, &run->result.recorder, &run->error);
}

/** Simulate into the result folder. @return 0, or the signal that has come before its end */
static int fill_folder(struct run *run)
{
    const struct pcs_batch batch = {
        .n = 1, .is_quiet = run->is_quiet, .work = simulate, .context = run};

    run->status =
        pcs_result_folder_open(&run->result, run->output, run->force, &run->scenario, &run->error);
    const int signal = run->status == PCS_OK ? pcs_batch_run(&batch) : 0;
    if (signal == 0 && run->status == PCS_OK &&
        ((run->simulator == PCS_ON_SMPI && /* with its files the run can be repeated by hand */
          pcs_smpirun_write_files(&run->scenario, run->result.folder.path, &run->error) < 0) ||
         pcs_result_folder_publish(&run->result, pcs_simulator_name(run->simulator), &run->error) <
             0))
        run->status = PCS_FAILED;
    pcs_result_folder_close(&run->result);
    return signal;
}

static int run_scenario(struct run *run)
{
    char id[PCS_RUN_ID_LENGTH + 1];
    char *standard = NULL;
    struct pcs_signals signals;

    if (!run->output && (pcs_scenario_run_id(&run->scenario, id) < 0 ||
                         asprintf(&standard, "%s-%s", run->scenario.name, id) < 0))
        return fail("out of memory");
    if (standard)
        run->output = standard;
    pcs_signals_hold(&signals);
    const int signal = fill_folder(run);
    pcs_signals_release(&signals);
    int code = signal ? 128 + signal : (int)run->status;
    if (signal)
        fail("interrupted; no result");
    else if (code != PCS_EXIT_GOOD)
        explain(run);
    else if (pcs_report_show("run", run->output, "summary.csv") < 0)
        code = PCS_EXIT_FAILED;
    else if (!run->is_quiet)
        fprintf(stderr, "pcollsim run: the result is in %s\n", run->output);
    free(standard);
    return code;
}

/** Make a folder in which the line for smpirun works. */
static void make_ready(struct run *run)
{
    struct pcs_folder folder;

    run->status = pcs_folder_open(&folder, run->output, run->force, &run->error);
    if (run->status == PCS_OK &&
        (pcs_smpirun_write_files(&run->scenario, folder.path, &run->error) < 0 ||
         pcs_folder_publish(&folder, &run->error) < 0))
        run->status = PCS_FAILED;
    pcs_folder_close(&folder);
}

static int run_dry(struct run *run)
{
    run->status = pcs_smpirun_check(&run->scenario, &run->error);
    if (run->status == PCS_OK && run->output)
        make_ready(run);
    if (run->status != PCS_OK)
        return explain(run);
    char *line = pcs_smpirun_line(&run->scenario, pcs_program_rank(), "scenario.yaml -o result");
    if (!line)
        return fail("out of memory");
    puts(line);
    free(line);
    return PCS_EXIT_GOOD;
}

static int run_bracket(const struct run *run)
{
    if (run->output || run->dry_run || run->machine)
        return pcs_usage_refuse(&pcs_command_run.usage,
                                "--bracket only prints; expected no -o, --dry-run or --machine");
    if (run->scenario.platform.model != PCS_PLATFORM_ARIES)
        return pcs_usage_refuse(&pcs_command_run.usage,
                                "--bracket compares two renderings of aries; expected "
                                "platform.model: aries");
    return pcs_bracket_run(&run->scenario, run->is_quiet);
}

static int run(void *parsed, int operands_n, char **operands)
{
    struct run *run = parsed;
    int code = load(run, operands[0]);

    (void)operands_n;
    if (code == PCS_EXIT_GOOD)
        code = run->bracket ? run_bracket(run) : run->dry_run ? run_dry(run) : run_scenario(run);
    pcs_scenario_fini(&run->scenario);
    return code;
}

const struct pcs_command pcs_command_run = {
    .usage =
        {
            .name = "run",
            .synopsis = "SCENARIO [--platform NAME] [--set KEY=VALUE]... [-o DIR] [--force] "
                        "[--dry-run | --bracket]",
            .summary = "run a scenario, write its result folder and print the summary",
            .details =
                "SCENARIO is a YAML file, or the name of one that comes with the program, such as\n"
                "microbench: `pcollsim info scenarios` lists them, `pcollsim info keys` describes\n"
                "the keys. The folder DIR appears when the run has come to a good end, and not\n"
                "otherwise.\n"
                "\n"
                "On the machine mpi real processes sleep for the scenario's compute and delays,\n"
                "and send real messages; its network and costs are passed over.\n"
                "\n"
                "Environment, for the machines smpi and mpi:\n"
                "  PCOLLSIM_RANK           rank program to use instead of pcollsim-rank\n"
                "  PCOLLSIM_MPI            mpich or openmpi; default: the first that is there\n"
                "  TMPDIR                  where it works; default: /tmp",
            .options = options,
            .operands_min = 1,
            .operands_max = 1,
        },
    .values_size = sizeof(struct run),
    .run = run,
};
