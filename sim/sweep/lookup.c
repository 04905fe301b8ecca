#include "sim/sweep/lookup.h"

#include <stdlib.h>
#include <sys/param.h>

#include "sim/base/text/allocate.h"
#include "sim/base/version/releases.h"
#include "sim/base/version/version.h"
#include "sim/run/store/stored_run.h"
#include "sim/sweep/policy_runs.h"

bool pcs_lookup_has_machine(const struct pcs_planned_run *run, const struct pcs_stored_run *stored)
{
    return stored->machine ? pcs_simulator_find(stored->machine) == run->machine
                           : run->is_default_machine;
}

static bool is_worse(const struct pcs_run_state *a, const struct pcs_run_state *b)
{
    if ((a->exit_code == 0) != (b->exit_code == 0))
        return a->exit_code != 0;
    if (a->time_us != b->time_us)
        return a->time_us < b->time_us;
    return a->is_stale != b->is_stale ? a->is_stale : a->release < b->release;
}

static void offer(struct pcs_planned_run *run, const struct pcs_stored_run *stored, bool is_alias)
{
    struct pcs_run_state *state = &run->stored;

    if (!pcs_lookup_has_machine(run, stored))
        return;
    if (stored->folder)
        snprintf(state->folder, sizeof state->folder, "%s", stored->folder);
    if (pcs_stored_run_has_other_data(stored, run->data.bytes, run->content_id)) {
        state->has_other_data = true;
        return;
    }
    struct pcs_run_state offered = *state;
    offered.exit_code = stored->exit_code;
    offered.failure = stored->failure;
    offered.is_stale = strcmp(stored->program, pcs_version_text()) != 0;
    offered.release = pcs_release_of(stored->program);
    offered.machine = stored->machine ? pcs_simulator_find(stored->machine) : run->machine;
    offered.time_us = stored->folder ? state->time_us : stored->time_us;
    offered.has_alias = is_alias;
    if (is_alias)
        snprintf(offered.id, sizeof offered.id, "%s", stored->id);
    offered.has_folder = stored->folder;
    if (!state->has_alias) /* The cells that the user added follow that id, too. */
        memcpy(state->id, offered.id, sizeof state->id);
    if (state->text && is_worse(&offered, state))
        return;
    offered.text = pcs_text_copy(stored->text);
    free(state->text);
    *state = offered;
}

struct search {
    struct pcs_plan *plan;
    const char *folder;
};

static void take(void *context, const struct pcs_stored_run *stored)
{
    const struct search *search = context;
    struct pcs_plan *plan = search->plan;
    struct pcs_planned_run *run = pcs_plan_find(plan, stored->id);

    if (pcs_policy_row_is_replaced(search->folder, stored))
        return;
    const bool is_own =
        pcs_stored_run_number(stored->text, "network_revision") == PCS_MODEL_RELEASE;
    plan->has_own_model |= is_own;
    if (run) {
        offer(run, stored, false);
        return;
    }
    const struct pcs_alias *alias =
        stored->content_id ? pcs_plan_find_alias(plan, stored->content_id) : NULL;
    if (!alias && stored->exit_code == 0 && !is_own)
        plan->other_release = MAX(plan->other_release, pcs_release_of(stored->program));
    for (size_t i = 0; alias && i < alias->runs_n; i++)
        offer(alias->runs[i], stored, true);
}

/* A result outranks a failure. Result folders are read last, so they outrank rows. */
static void adopt(struct pcs_plan *plan, struct pcs_planned_run *run,
                  const struct pcs_stored_run *stored)
{
    const struct pcs_policy_identity *own = &run->policy, *other = &stored->policy;
    const bool is_same = strcmp(own->other_data, other->other_data) == 0 ||
                         (*own->other_id && strcmp(own->other_id, other->other_id) == 0);

    if (!is_same || !pcs_lookup_has_machine(run, stored) ||
        (stored->exit_code && run->has_adopted_result))
        return;
    run->has_adopted_result = stored->exit_code == 0;
    memcpy(run->policy.digest, other->digest, sizeof other->digest);
    snprintf(run->data.bytes, sizeof run->data.bytes, "%s", stored->data);
    snprintf(run->data.values, sizeof run->data.values, "%s", stored->values);
    snprintf(run->content_id, sizeof run->content_id, "%s", stored->content_id);
    pcs_plan_add_alias(plan, run->content_id, run);
}

/* If nothing names the policy's file, a run is planned with the file that it was stored with. */
static void adopt_policy(void *context, const struct pcs_stored_run *stored)
{
    const struct search *search = context;
    struct pcs_planned_run *run = pcs_plan_find(search->plan, stored->id);

    if (!*stored->policy.digest || !stored->data || !stored->values || !stored->content_id ||
        pcs_policy_row_is_replaced(search->folder, stored))
        return;
    if (run) {
        adopt(search->plan, run, stored);
        return;
    }
    const struct pcs_alias *moved = pcs_plan_find_alias(search->plan, stored->policy.other_id);
    for (size_t i = 0; moved && i < moved->runs_n; i++)
        adopt(search->plan, moved->runs[i], stored);
}

enum pcs_status pcs_lookup_runs(struct pcs_plan *plan, const char *folder, struct pcs_error *error)
{
    struct search search = {plan, folder};
    const enum pcs_status status = plan->has_policy && !plan->sweep->policy_file
                                       ? pcs_sweep_folder_read(folder, adopt_policy, &search, error)
                                       : PCS_OK;

    if (status != PCS_OK)
        return status;
    for (size_t i = 0; i < plan->runs_n; i++) {
        free(plan->runs[i].stored.text);
        plan->runs[i].stored = (struct pcs_run_state){.text = NULL};
    }
    return pcs_sweep_folder_read(folder, take, &search, error);
}

static bool is_due(const struct pcs_plan *plan, const struct pcs_planned_run *run,
                   const struct pcs_sweep_request *request)
{
    const struct pcs_run_state *state = &run->stored;

    if (!state->text || (state->is_stale && request->redo_stale))
        return true;
    if (state->exit_code)
        return request->retry || pcs_failure_is_transient(state->failure);
    return pcs_plan_lacks_folder(plan, run);
}

size_t pcs_lookup_select(struct pcs_plan *plan, const struct pcs_sweep_request *request)
{
    size_t n = 0;

    for (size_t i = 0; i < plan->runs_n; i++) {
        struct pcs_planned_run *run = &plan->runs[i];
        run->is_selected = pcs_sweep_part_has(request->part, i) && is_due(plan, run, request);
        n += run->is_selected;
    }
    return n;
}

void pcs_lookup_send_notices(const struct pcs_plan *plan, const struct pcs_notices *notices)
{
    size_t stale = 0, changed = 0;

    for (const struct pcs_planned_run *run = plan->runs; run < plan->runs + plan->runs_n; run++) {
        changed += !run->stored.text && run->stored.has_other_data;
        stale += !run->is_selected && run->stored.is_stale;
    }
    if (changed)
        pcs_notify(notices,
                   "the %sdata files of %zu stored runs have changed, so these runs "
                   "count as missing",
                   plan->has_policy && plan->sweep->policy_file ? "policy or the " : "", changed);
    if (plan->is_of_earlier_model)
        pcs_notify(notices, "collecting the runs of an earlier release, whose results can differ "
                            "from today's; without --collect, the sweep repeats them");
    else if (stale)
        pcs_notify(notices,
                   "keeping %zu run%s of another version or build of pcollsim; "
                   "--redo-stale repeats them",
                   stale, stale == 1 ? "" : "s");
}
