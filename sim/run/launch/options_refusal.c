#include "sim/run/launch/options_refusal.h"

#include <string.h>
#include <unistd.h>

#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"
#include "sim/base/text/shell_word.h"
#include "sim/base/text/terminal.h"
#include "sim/base/version/result_names.h"
#include "sim/run/launch/smpirun.h"

#define REFUSAL "%s: a scenario cannot pass options to SimGrid"
#define WITH_DRY_RUN "; `pcollsim run` with --dry-run -o DIR writes the files for a run by hand"

/** @return the line, to free(); NULL if the machine smpi cannot run the scenario */
static char *line_of(const struct pcs_scenario *scenario)
{
    struct pcs_error ignored;

    if (pcs_smpirun_check(scenario, &ignored) != PCS_OK)
        return NULL;
    return pcs_smpirun_line(scenario, pcs_program_rank(), PCS_SCENARIO_YAML " -o result");
}

enum pcs_status pcs_refuse_simgrid_options(const struct pcs_scenario *scenario,
                                           struct pcs_error *error)
{
    static const char lead[] = ". In DIR, run: ";

    if (!pcs_simgrid_options_need_passing(scenario))
        return PCS_OK;
    [[gnu::cleanup(pcs_free)]] char *line = line_of(scenario);
    pcs_error_set(error, REFUSAL WITH_DRY_RUN, scenario->simgrid_options.origin);
    if (line && strlen(error->text) + strlen(lead) + strlen(line) < sizeof error->text)
        pcs_error_set(error, REFUSAL WITH_DRY_RUN "%s%s", scenario->simgrid_options.origin, lead,
                      line);
    return PCS_BAD_INPUT;
}

static bool has_file(const char *folder, const char *name)
{
    return access(pcs_path("%s/%s", folder, name).text, R_OK) == 0;
}

/* A result folder already has the files that the line reads. */
static bool is_in_result(const char *path, const char *folder)
{
    return has_file(folder, PCS_HOSTS_TXT) && has_file(folder, PCS_PLATFORM_XML) &&
           pcs_path_is_same(path, pcs_path("%s/" PCS_SCENARIO_YAML, folder).text);
}

void pcs_print_simgrid_options_refusal(const struct pcs_scenario *scenario, const char *path,
                                       FILE *out)
{
    const struct pcs_file_path folder = pcs_path_directory(path ? path : ".");
    [[gnu::cleanup(pcs_free)]] char *line = line_of(scenario),
                                    *directory = pcs_shell_word(folder.text);

    fprintf(out, REFUSAL, scenario->simgrid_options.origin);
    if (!line) {
        fputs("; expected a scenario without this key\n", out);
    } else if (path && is_in_result(path, folder.text)) {
        fputs("; check the options in this line, which repeats the run:\n", out);
        pcs_terminal_print_verbatim(out, "(cd -- %s && %s)\n", directory, line);
    } else {
        fputs(WITH_DRY_RUN ". Check the options in this line, and run it in DIR:\n", out);
        pcs_terminal_print_verbatim(out, "%s\n", line);
    }
}
