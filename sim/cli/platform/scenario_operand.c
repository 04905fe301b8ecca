#include "sim/cli/platform/scenario_operand.h"

#include <string.h>

#include "sim/base/system/path.h"
#include "sim/base/text/allocate.h"
#include "sim/base/version/installed.h"
#include "sim/cli/data_files.h"
#include "sim/cli/option_values.h"
#include "sim/run/rank/mapping.h"
#include "sim/scenario/network/cluster_file.h"
#include "sim/scenario/network/cluster_name.h"
#include "sim/scenario/sweep_file/sweep.h"

/* Every scenario has `collective` or `ranks`, and every sweep has `scenario`. A spec file has none
   of these keys. */
static bool is_scenario_file(const char *path, bool if_unreadable)
{
    [[gnu::cleanup(pcs_document_fini)]] struct pcs_document document = {};
    struct pcs_error ignored; /* It is reported when the file is loaded. */

    if (!pcs_path_is_file(path)) /* A pipe can be read only once. */
        return if_unreadable;
    const struct pcs_node *root = pcs_document_read(&document, path, &ignored);
    if (!root)
        return if_unreadable && pcs_cluster_has_spec_extension(path);
    return root->kind == PCS_NODE_MAPPING &&
           (pcs_node_at(root, "collective") || pcs_node_at(root, "ranks") ||
            pcs_node_at(root, "scenario"));
}

static bool may_name_cluster(const char *word)
{
    [[gnu::cleanup(pcs_free)]] char *name = pcs_cluster_name(word),
                                    *preset = pcs_cluster_preset_file(word);

    return strcmp(pcs_cluster_key(name), "model") == 0 || pcs_path_is_file(preset);
}

bool pcs_platform_operand_is_scenario(const char *operand, bool if_unreadable)
{
    if (*operand == '{')
        return false;
    if (pcs_operand_is_result_folder(operand)) {
        if (strchr(operand, '/') || !may_name_cluster(operand))
            return true;
        pcs_note_hidden_folder(operand, "network");
    }
    if (strpbrk(operand, "./")) /* A bare word may be a model, whatever files there are. */
        return is_scenario_file(operand, if_unreadable);
    [[gnu::cleanup(pcs_free)]] char *shipped =
        pcs_installed_data(pcs_path(PCS_SCENARIOS "/%s.yaml", operand).text);
    return shipped && pcs_path_is_file(shipped);
}

static int load(const char *path, const char *ranks, const struct pcs_option_list *set,
                struct pcs_scenario *scenario)
{
    struct pcs_error error;
    [[gnu::cleanup(pcs_words_fini)]] struct pcs_words overrides = {};
    bool is_sweep = false;

    if (ranks)
        pcs_words_add(&overrides, "ranks=%s", ranks);
    pcs_override_options(NULL, set, &overrides);
    const int rc = pcs_sweep_load_base(path, (const char *const *)overrides.items,
                                       overrides.items_n, false, scenario, &is_sweep, &error);
    if (rc < 0)
        fprintf(stderr, "%s\n", error.text);
    else if (is_sweep)
        fprintf(
            stderr,
            "pcollsim platform: note: %s is a sweep; this is the network of its base scenario\n",
            path);
    if (rc == 0 && scenario->left_out)
        fputs(scenario->left_out, stderr);
    return rc;
}

int pcs_platform_operand_load(const char *operand, const char *ranks,
                              const struct pcs_option_list *set, struct pcs_scenario *scenario)
{
    [[gnu::cleanup(pcs_free)]] char *path = pcs_input_file(PCS_SCENARIOS, operand);

    return path ? load(path, ranks, set, scenario) : -1;
}

int pcs_platform_operand_check_export(const char *operand, const struct pcs_scenario *scenario)
{
    if (scenario->platform.model == PCS_PLATFORM_FILE) {
        fprintf(stderr,
                "%s: platform.file: the scenario has its own files, so there is nothing to write; "
                "give smpirun -platform %s -hostfile %s\n",
                operand, scenario->platform.file, scenario->platform.hostfile);
        return -1;
    }
    if (scenario->simgrid_options.text)
        fprintf(stderr,
                "%s: note: the platform file does not contain these options; give them to "
                "smpirun after --cfg=\n",
                scenario->simgrid_options.origin);
    return 0;
}

struct pcs_scenario pcs_platform_operand_exported(const struct pcs_scenario *scenario)
{
    struct pcs_scenario exported = pcs_scaled_scenario(scenario);

    if (scenario->collective.kind == PCS_KIND_MPI)
        exported.platform.allreduce = pcs_smpi_allreduce(&exported);
    return exported;
}
