#include "sim/sweep/lookup.h"

#include <stdlib.h>

#include "sim/sweep/sweep_folder.h"
#include "sim/version/version.h"

static bool has_machine(const struct pcs_plan *plan, const struct pcs_planned_run *run,
                        const struct pcs_stored_run *stored)
{
    if (!stored->machine)
        return run->is_default_machine;
    if (stored->format == 0 && !plan->is_machine_forced) /* SMPI was the default then. */
        return true;
    return strcmp(stored->machine, pcs_simulator_name(run->machine)) == 0;
}

/** A run without a digest predates those with one: if their data is out of date, so is its own. */
static void drop_if_outdated(struct pcs_run_state *state)
{
    if (!state->has_other_data || !state->is_unchecked)
        return;
    free(state->text);
    state->text = NULL;
    state->exit_code = 0;
    state->is_unchecked = state->is_stale = state->has_folder = false;
}

static int preference(const struct pcs_run_state *state)
{
    return 4 * (state->exit_code == 0) + 2 * !state->is_stale + !state->is_unchecked;
}

static int offer(struct pcs_planned_run *run, const struct pcs_stored_run *stored)
{
    struct pcs_run_state *state = &run->stored;

    if (stored->folder)
        snprintf(state->folder, sizeof state->folder, "%s", stored->folder);
    if (stored->data && strcmp(stored->data, run->data.text) != 0) {
        state->has_other_data = true;
        drop_if_outdated(state);
        return 0;
    }
    struct pcs_run_state offered = *state;
    offered.exit_code = stored->exit_code;
    offered.format = stored->format;
    offered.is_stale = !stored->data || strcmp(stored->program, pcs_version_text()) != 0;
    offered.is_unchecked = !stored->data;
    offered.has_former_id = strncmp(stored->id, run->former_id, PCS_RUN_ID_LENGTH) == 0;
    offered.has_folder = stored->folder;
    if ((offered.is_unchecked && state->has_other_data) ||
        (state->text && preference(&offered) < preference(state)))
        return 0;
    offered.text = strdup(stored->text);
    if (!offered.text)
        return -1;
    free(state->text);
    *state = offered;
    return 0;
}

static int take(void *context, const struct pcs_stored_run *stored)
{
    const struct pcs_plan *plan = context;
    struct pcs_planned_run *run = pcs_plan_find(plan, stored->id);

    if (!run && stored->id_without_trace && !(plan->sweep && plan->sweep->has_trace_key))
        run = pcs_plan_find(plan, stored->id_without_trace);
    if (!run && stored->format == 1)
        run = pcs_plan_find_former(plan, stored->id);
    for (; run; run = run->twin) {
        if (has_machine(plan, run, stored) && offer(run, stored) < 0)
            return -1;
    }
    return 0;
}

enum pcs_status pcs_lookup_runs(struct pcs_plan *plan, const char *folder, struct pcs_error *error)
{
    for (size_t i = 0; i < plan->runs_n; i++) {
        free(plan->runs[i].stored.text);
        plan->runs[i].stored = (struct pcs_run_state){.text = NULL};
    }
    return pcs_sweep_folder_read(folder, take, plan, error);
}

/** @return whether the computer caused a failure, not the scenario */
static bool is_transient(const char *reason)
{
    static const char *const causes[] = {
        "No space left",       "disk is full",           "quota exceeded", "signal 9",
        "out of memory",       "Cannot allocate",        "MiB of memory",  "memory mappings",
        "Too many open files", "temporarily unavailable"};

    for (size_t i = 0; i < sizeof causes / sizeof *causes; i++) {
        if (strstr(reason, causes[i]))
            return true;
    }
    return false;
}

static bool is_due(const struct pcs_plan *plan, const struct pcs_run_state *state,
                   const struct pcs_sweep_request *request)
{
    if (!state->text || (state->is_stale && request->redo_stale))
        return true;
    if (state->exit_code)
        return request->retry || is_transient(state->text);
    return plan->needs_folders && !state->has_folder;
}

size_t pcs_lookup_select(struct pcs_plan *plan, const struct pcs_sweep_request *request)
{
    size_t n = 0;

    for (size_t i = 0; i < plan->runs_n; i++) {
        struct pcs_planned_run *run = &plan->runs[i];
        run->is_selected = !run->is_twin && pcs_sweep_part_has(request->part, i) &&
                           is_due(plan, &run->stored, request);
        n += run->is_selected;
    }
    return n;
}

void pcs_lookup_send_notices(const struct pcs_plan *plan, const struct pcs_notices *notices)
{
    size_t stale = 0, unchecked = 0, with_files = 0, changed = 0;

    for (const struct pcs_planned_run *run = plan->runs; run < plan->runs + plan->runs_n; run++) {
        changed += !run->stored.text && run->stored.has_other_data;
        if (run->is_selected || run->is_twin)
            continue;
        stale += run->stored.is_stale;
        unchecked += run->stored.is_unchecked;
        with_files += run->stored.is_unchecked && strcmp(run->data.text, PCS_NO_DATA) != 0;
    }
    if (changed)
        pcs_notify(notices,
                   "the data files of %zu stored runs have changed, so these runs "
                   "count as missing",
                   changed);
    if (stale)
        pcs_notify(notices,
                   "keeping %zu runs of another version or build of pcollsim; "
                   "--redo-stale repeats them",
                   stale);
    if (with_files)
        pcs_notify(notices,
                   "warning: %zu kept runs have no digest, so their data is "
                   "unchecked; use --redo-stale if a trace or other data file has changed",
                   with_files);
    else if (unchecked)
        pcs_notify(notices,
                   "%zu kept runs have no digest and are unchecked, but they read no "
                   "data files",
                   unchecked);
}
