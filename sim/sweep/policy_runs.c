#include "sim/sweep/policy_runs.h"

#include "sim/base/version/result_names.h"
#include "sim/run/policy/source.h"
#include "sim/scenario/input_copy.h"

void pcs_policy_runs_add_keys(struct pcs_plan *plan)
{
    if (pcs_plan_find_key(plan, PCS_POLICY_KEY) < 0)
        plan->keys[plan->keys_n++] = PCS_POLICY_KEY;
    plan->keys[plan->keys_n++] = PCS_POLICY_DIGEST_KEY;
}

/* The label is the scenario's, because a kind without partial rounds drops that of the sweep. */
void pcs_policy_runs_describe(struct pcs_plan *plan, struct pcs_planned_run *run,
                              const struct pcs_scenario *scenario)
{
    if (!plan->sweep->has_policy_key)
        return;
    const int label = pcs_dictionary_add_text(
        &plan->labels, run->has_policy ? scenario->collective.policy : PCS_NO_POLICY);
    run->values[pcs_plan_find_key(plan, PCS_POLICY_KEY)] = pcs_dictionary_key(&plan->labels, label);
    run->values[pcs_plan_find_key(plan, PCS_POLICY_DIGEST_KEY)] = run->policy.digest;
    pcs_policy_identify(scenario, &run->policy);
}

/* A damaged manifest proves nothing against the row, which may be the only copy of the result. */
static bool holds_other_run(const char *result, const struct pcs_stored_run *row)
{
    [[gnu::cleanup(pcs_manifest_fini)]] struct pcs_manifest manifest;
    struct pcs_error error;

    return pcs_manifest_read(result, &manifest, &error) == PCS_OK &&
           strcmp(manifest.machine, row->machine) == 0 && manifest.content_id &&
           (strcmp(manifest.content_id, row->content_id) != 0 ||
            !pcs_result_has_file(result, PCS_SUMMARY_CSV));
}

bool pcs_policy_row_is_replaced(const char *folder, const struct pcs_stored_run *row)
{
    if (!*row->policy.digest || row->folder || row->exit_code || !row->machine || !row->content_id)
        return false;
    return holds_other_run(pcs_path("%s/runs/%s", folder, row->id).text, row) ||
           holds_other_run(pcs_path("%s/runs/%s-%s", folder, row->id, row->machine).text, row);
}

enum pcs_status pcs_policy_runs_check_file(const struct pcs_plan *plan, struct pcs_error *error)
{
    size_t n = 0;

    for (size_t i = 0; !plan->sweep->policy_file && i < plan->runs_n; i++)
        n += plan->runs[i].is_selected && plan->runs[i].has_policy;
    if (n == 0)
        return PCS_OK;
    const struct pcs_file_path folder = pcs_path_directory(plan->sweep->root->place.source->name);
    struct pcs_input_copy copy = {};
    const bool has_copy = pcs_input_copy_find(folder.text, PCS_POLICY_INPUT, &copy);
    return PCS_REFUSE(
        error,
        "%zu runs with collective.policy are still to do, and a sweep file cannot start a program; "
        "expected --policy FILE or the variable " PCS_POLICY_VARIABLE "%s%s",
        n, has_copy ? "; the folder's copy of its last policy is " : "", copy.path.text);
}
