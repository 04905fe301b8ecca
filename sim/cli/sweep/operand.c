#include "sim/cli/sweep/operand.h"

#include "sim/base/csv/csv.h"
#include "sim/base/system/file.h"
#include "sim/base/system/path.h"
#include "sim/base/system/stream.h"
#include "sim/base/version/result_names.h"
#include "sim/cli/data_files.h"
#include "sim/cli/messages.h"
#include "sim/run/simulate.h"
#include "sim/run/store/stored_run.h"
#include "sim/sweep/stored_sweep.h"
#include "sim/sweep/unfinished.h"

/* A set of machines has a bit for each. */
static unsigned bit_of(const char *name)
{
    const enum pcs_simulator machine = name ? pcs_simulator_find(name) : PCS_SIMULATORS;

    return machine < PCS_SIMULATORS ? 1U << machine : 0;
}

/* The user may have edited or deleted the table, so nothing in it is an error. */
static void add_table(const char *folder, unsigned *machines)
{
    const struct pcs_file_path path = pcs_path("%s/results.csv", folder);
    static const char *const column = "machine";
    [[gnu::cleanup(pcs_stream_close)]] FILE *in = pcs_text_open_whole(path.text);
    [[gnu::cleanup(pcs_csv_reader_fini)]] struct pcs_csv_reader reader = {};
    struct pcs_error ignored;

    if (!in)
        return;
    pcs_csv_reader_init(&reader, in, path.text, &column, 1, &ignored);
    reader.separator = 0;
    reader.is_resaved = true;
    while (pcs_csv_reader_next(&reader) > 0)
        *machines |= bit_of(pcs_csv_reader_field(&reader, 0));
}

static void add_run(void *machines, const struct pcs_stored_run *run)
{
    *(unsigned *)machines |= bit_of(run->machine);
}

/**
 * Find the machine on which the runs in a sweep folder were made. The row files come last, because
 * they also hold the runs of earlier sweeps.
 *
 * @param machine  set to PCS_SIMULATORS if each run can use its default machine
 */
static enum pcs_status find_stored_machine(const char *folder, enum pcs_simulator *machine,
                                           struct pcs_error *error)
{
    unsigned machines = 0;

    *machine = PCS_SIMULATORS;
    if (pcs_sweep_unfinished_machine(folder, machine))
        return PCS_OK;
    add_table(folder, &machines);
    const enum pcs_status status =
        machines ? PCS_OK : pcs_sweep_folder_read(folder, add_run, &machines, error);
    for (enum pcs_simulator one = 0; one < PCS_SIMULATORS; one++) {
        if (machines == 1U << one && one != PCS_ON_BUILT_IN)
            *machine = one;
    }
    return status;
}

static enum pcs_status take_defaults(const char *folder, struct pcs_sweep_options *options,
                                     struct pcs_error *error)
{
    enum pcs_simulator machine;

    if (!options->request.folder)
        options->request.folder = folder;
    if (options->machine_name)
        return PCS_OK;
    const enum pcs_status status = find_stored_machine(folder, &machine, error);
    if (status != PCS_OK || machine == PCS_SIMULATORS)
        return status;
    options->machine_name = pcs_simulator_name(machine);
    if (!options->quiet)
        fprintf(stderr, "pcollsim sweep: using --machine %s, like the runs in %s\n",
                options->machine_name, folder);
    return PCS_OK;
}

/* Repeating `sweep NAME -o NAME` is the usual way to resume a shipped sweep, and gets no note. */
void pcs_sweep_operand_note_hidden(const struct pcs_plan *plan,
                                   const struct pcs_sweep_options *options)
{
    if (options->hidden_folder && pcs_stored_sweep_is_other(plan, options->hidden_folder))
        pcs_note_hidden_folder(options->hidden_folder, "sweep");
}

static bool is_shipped(const char *folder, const char *name)
{
    glob_t found;

    if (pcs_shipped_files(folder, name, &found) < 0)
        return false;
    const bool is_there = found.gl_pathc > 0;
    globfree(&found);
    return is_there;
}

/** With --vary or --repeat, a shipped scenario precedes the shipped sweep of its name. A file may
 *  still turn out to be a sweep file. */
static bool means_scenario(const char *operand, bool is_directory, bool may_be_shipped)
{
    if (is_shipped(PCS_SWEEPS, operand) && !is_shipped(PCS_SCENARIOS, operand))
        return false;
    return !is_directory || (may_be_shipped && is_shipped(PCS_SCENARIOS, operand)) ||
           (pcs_path_has(operand, PCS_SCENARIO_YAML) && !pcs_path_has(operand, PCS_SWEEP_YAML));
}

int pcs_sweep_operand_find(const char *operand, struct pcs_sweep_options *options, char **path)
{
    const bool is_directory = pcs_path_is_directory(operand);
    /* Without these options, a shipped name would be refused for lack of an output folder. */
    const bool may_be_shipped = options->request.folder || options->list || options->scenario;
    struct pcs_error error;

    if (pcs_variation_is_given(&options->request.variation) &&
        means_scenario(operand, is_directory, may_be_shipped)) {
        *path = pcs_input_file(PCS_SCENARIOS, operand);
        return *path ? PCS_EXIT_GOOD : PCS_EXIT_BAD;
    }
    *path = is_directory && !may_be_shipped ? pcs_stored_input_file(PCS_SWEEPS, operand)
                                            : pcs_input_file(PCS_SWEEPS, operand);
    if (!*path || !is_directory)
        return *path ? PCS_EXIT_GOOD : PCS_EXIT_BAD;
    if (pcs_path_is_same(pcs_path_directory(*path).text, operand))
        return pcs_cli_exit_code("sweep", take_defaults(operand, options, &error), &error);
    options->hidden_folder = operand;
    return PCS_EXIT_GOOD;
}
