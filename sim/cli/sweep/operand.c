#include "sim/cli/sweep/operand.h"

#include "sim/base/system/path.h"
#include "sim/base/version/result_names.h"
#include "sim/cli/data_files.h"
#include "sim/cli/messages.h"
#include "sim/sweep/stored_machine.h"
#include "sim/sweep/stored_sweep.h"

static enum pcs_status take_defaults(const char *folder, struct pcs_sweep_options *options,
                                     struct pcs_error *error)
{
    enum pcs_simulator machine;

    if (!options->request.folder)
        options->request.folder = folder;
    if (options->machine_name)
        return PCS_OK;
    const enum pcs_status status = pcs_stored_machine_find(folder, &machine, error);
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
