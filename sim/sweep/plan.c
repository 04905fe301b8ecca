#define _GNU_SOURCE /* strsep */
#include "sim/sweep/plan.h"

#include <stdlib.h>
#include <string.h>

#include "platforms/simgrid/host_speeds.h"
#include "sim/base/text/allocate.h"
#include "sim/base/version/stored_format.h"
#include "sim/run/estimate/cost.h"
#include "sim/run/launch/options_refusal.h"
#include "sim/run/launch/smpirun.h"
#include "sim/scenario/network/network_notes.h"
#include "sim/scenario/trace_use.h"
#include "sim/sweep/clusters.h"
#include "sim/sweep/launcher_file.h"
#include "sim/sweep/policy_runs.h"

static enum pcs_status refuse(struct pcs_plan *plan, uint64_t index)
{
    plan->has_refused = true;
    plan->refused_index = index;
    return PCS_BAD_INPUT;
}

struct pcs_planned_run *pcs_plan_find(const struct pcs_plan *plan, const char *id)
{
    const int i = pcs_dictionary_find(&plan->ids, id, strnlen(id, PCS_RUN_ID_LENGTH));

    return i < 0 ? NULL : &plan->runs[i];
}

struct pcs_alias *pcs_plan_find_alias(const struct pcs_plan *plan, const char *id)
{
    const int i = pcs_dictionary_find(&plan->alias_ids, id, strnlen(id, PCS_RUN_ID_LENGTH));

    return i < 0 ? NULL : &plan->aliases[i];
}

void pcs_plan_add_alias(struct pcs_plan *plan, const char *id, struct pcs_planned_run *run)
{
    int known = plan->alias_ids.n;

    if (!*id || strcmp(id, run->id) == 0)
        return;
    const int i = pcs_dictionary_add_text(&plan->alias_ids, id);
    struct pcs_alias *alias = i == known ? PCS_PUSH(plan->aliases, known) : &plan->aliases[i];
    *PCS_PUSH(alias->runs, alias->runs_n) = run;
}

const struct pcs_planned_run *pcs_plan_find_stored(const struct pcs_plan *plan, const char *id)
{
    if (strlen(id) != PCS_RUN_ID_LENGTH)
        return NULL;
    const struct pcs_planned_run *run = pcs_plan_find(plan, id);
    for (size_t i = 0; !run && i < plan->runs_n; i++) {
        if (strncmp(pcs_plan_stored_id(&plan->runs[i]), id, PCS_RUN_ID_LENGTH) == 0)
            run = &plan->runs[i];
    }
    const struct pcs_alias *alias = run ? NULL : pcs_plan_find_alias(plan, id);
    return alias ? alias->runs[0] : run;
}

int pcs_plan_find_key(const struct pcs_plan *plan, const char *key)
{
    int i = plan->keys_n - 1;

    while (i >= 0 && strcmp(plan->keys[i], key) != 0)
        i--;
    return i;
}

struct pcs_file_path pcs_plan_run_folder(const struct pcs_planned_run *run, const char *folder)
{
    if (run->is_default_machine || *run->stored.folder)
        return pcs_path("%s/runs/%s", folder, *run->stored.folder ? run->stored.folder : run->id);
    return pcs_path("%s/runs/%s-%s", folder, run->id, pcs_simulator_name(run->machine));
}

void pcs_plan_reserve(struct pcs_plan *plan, size_t runs_n, int keys_n)
{
    /* Aliases point to the runs, so they must not move. */
    plan->runs = PCS_NEW(struct pcs_planned_run, runs_n);
    plan->keys = PCS_NEW(const char *, (runs_n + 1) * (size_t)keys_n);
    plan->keys_n = keys_n;
}

void pcs_plan_append(struct pcs_plan *plan)
{
    struct pcs_planned_run *run = &plan->runs[plan->runs_n++];

    run->values = plan->keys + plan->runs_n * (size_t)plan->keys_n;
    plan->hash = 31 * plan->hash + strtoull(run->id, NULL, 16);
    pcs_dictionary_add_text(&plan->ids, run->id);
}

/* ---- notices --------------------------------------------------------------------------------- */

/** The notices on the scenarios of a sweep. Each is sent once, however many runs it concerns. */
struct plan_notices {
    const struct pcs_notices *out;
    struct pcs_words told;
    struct pcs_dictionary platform_files;
    struct pcs_trace_use traces;
    struct pcs_network_notes keys; /* Each seed is added, because it can change the network. */
};

/** Pass on those of @p lines that are not among @p told yet. */
static void tell_once(char *lines, struct pcs_words *told, const struct pcs_notices *notices)
{
    for (char *line; (line = strsep(&lines, "\n")) && *line;) {
        int i = 0;
        while (i < told->items_n && strcmp(told->items[i], line) != 0)
            i++;
        if (i == told->items_n) {
            pcs_notify_verbatim(notices, "%s", line);
            pcs_words_add(told, "%s", line);
        }
    }
}

/** Take the notices out of a combination's scenario. */
static void add_notices(struct plan_notices *notices, struct pcs_scenario *scenario,
                        enum pcs_simulator machine)
{
    pcs_trace_use_add(&notices->traces, scenario);
    tell_once(scenario->left_out, &notices->told, notices->out);
    if (machine == PCS_ON_SMPI)
        pcs_host_speeds_tell_of_spec(&scenario->platform, scenario->ranks, &notices->platform_files,
                                     notices->out);
}

/** Send what depends on all runs if @p status is good, and release @p notices. */
static void finish_notices(struct plan_notices *notices, enum pcs_status status)
{
    struct pcs_words lines = {.items = NULL};

    pcs_trace_use_finish(&notices->traces, &lines);
    pcs_network_notes_leave_switch_to_report(&notices->keys);
    if (status == PCS_OK)
        pcs_network_notes_send(&notices->keys, notices->out);
    for (int i = 0; status == PCS_OK && i < lines.items_n; i++)
        pcs_notify_verbatim(notices->out, "%s", lines.items[i]);
    pcs_words_fini(&lines);
    pcs_network_notes_fini(&notices->keys);
    pcs_dictionary_fini(&notices->platform_files);
    pcs_words_fini(&notices->told);
}

/* ---- planning -------------------------------------------------------------------------------- */

/** Add a run unless it is there. @param text  of the scenario, with any seed */
static void add(struct pcs_plan *plan, const struct pcs_planned_run *model,
                const struct pcs_scenario *scenario, const char *text)
{
    struct pcs_planned_run *run = &plan->runs[plan->runs_n];

    *run = *model;
    run->seed = scenario->seed;
    pcs_scenario_text_id(text, scenario->seed, run->id);
    if (pcs_plan_find(plan, run->id)) {
        plan->double_n += !plan->audit.lacks_axis;
        return;
    }
    pcs_plan_append(plan);
    for (int key = 0; key < plan->sweep->axes_n; key++)
        run->values[key] = plan->audit.axes[key].value;
    pcs_policy_runs_describe(plan, run, scenario);
    pcs_content_id(scenario, &run->data, run->content_id);
    pcs_plan_add_alias(plan, run->content_id, run);
}

static enum pcs_status check_machine(enum pcs_simulator machine,
                                     const struct pcs_scenario *scenario, struct pcs_error *error)
{
    struct pcs_scenario checked = *scenario;

    /* Only the runs that are still to do need the policy's file, and those are not known yet. */
    if (checked.collective.policy && !checked.policy_file)
        checked.policy_file = "/";
    return machine == PCS_ON_SMPI ? pcs_smpirun_check(&checked, error)
                                  : pcs_simulator_check(machine, &checked, error);
}

/** Give a scenario the launcher's options. @return their number in the plan, or -1 with @p error */
static int add_simgrid_options(struct pcs_plan *plan, struct pcs_scenario *scenario,
                               struct pcs_error *error)
{
    if (pcs_launcher_options_adopt(&plan->launcher, scenario, error) != PCS_OK)
        return -1;
    const char *text = scenario->simgrid_options.text;
    return pcs_dictionary_add_text(&plan->simgrid_options, text ? text : "");
}

int pcs_plan_scenario(const struct pcs_plan *plan, const struct pcs_planned_run *run,
                      struct pcs_scenario *scenario, struct pcs_error *error)
{
    if (pcs_sweep_scenario(plan->sweep, run->index, scenario, error) < 0)
        return -1;
    if (run->machine == PCS_ON_SMPI)
        pcs_simgrid_options_adopt(
            scenario, pcs_dictionary_key(&plan->simgrid_options, run->simgrid_options));
    return 0;
}

static int add_path(void *paths, const char *path)
{
    pcs_dictionary_add_text(paths, path);
    return 0;
}

/**
 * Add the runs of a combination, one for each seed, as far as they read the same files.
 *
 * @param next  is advanced to the first run that has not been added
 */
static enum pcs_status add_seeds(struct pcs_plan *plan, uint64_t *next,
                                 const struct pcs_sweep_request *request,
                                 struct plan_notices *notices, struct pcs_error *error)
{
    const uint64_t index = *next;
    struct pcs_scenario scenario;
    const enum pcs_simulator *machine = request->is_machine_forced ? &request->machine : NULL;

    if (pcs_sweep_audit_load(&plan->audit, plan->sweep, index, &scenario, error) < 0)
        return refuse(plan, index);
    const enum pcs_simulator usual = pcs_simulator_for(&scenario);
    const int options = (machine ? *machine : usual) == PCS_ON_SMPI
                            ? add_simgrid_options(plan, &scenario, error)
                            : 0;
    if (options < 0) {
        pcs_scenario_fini(&scenario);
        return PCS_FAILED;
    }
    if (pcs_refuse_simgrid_options(&scenario, error) != PCS_OK ||
        (machine && check_machine(*machine, &scenario, error) != PCS_OK)) {
        pcs_scenario_fini(&scenario);
        return refuse(plan, index);
    }
    for (int i = 0; i < scenario.seed_files.inputs.items_n; i++)
        pcs_dictionary_add_text(&plan->inputs, scenario.seed_files.inputs.items[i]);
    pcs_data_files_visit(&scenario, add_path, &plan->read_files);
    plan->writes_folders |= scenario.has_messages;
    plan->has_policy |= scenario.collective.policy != NULL;
    struct pcs_planned_run model = {.data = pcs_data_digest(&scenario),
                                    .machine = machine ? *machine : usual,
                                    .is_default_machine = !machine || *machine == usual,
                                    .simgrid_options = options,
                                    .trains = scenario.train.model != PCS_TRAIN_NONE,
                                    .has_barrier = scenario.barrier,
                                    .has_policy = scenario.collective.policy};
    add_notices(notices, &scenario, model.machine);
    [[gnu::cleanup(pcs_free)]] char *text = pcs_scenario_text(&scenario);
    model.cluster = pcs_plan_add_cluster(plan, text, pcs_scenario_has_fixed_delays(&scenario),
                                         pcs_seed_files_exist(&scenario.seed_files));
    model.weight = pcs_estimate_weight(&scenario, model.machine);
    do {
        model.index = (*next)++;
        add(plan, &model, &scenario, text);
        pcs_network_notes_add(&notices->keys, &scenario, pcs_simulator_network_use(model.machine));
        scenario.platform.seed = ++scenario.seed;
    } while (*next % plan->sweep->repeat != 0 && !pcs_seed_files_exist(&scenario.seed_files));
    pcs_scenario_fini(&scenario);
    return PCS_OK;
}

/* This only chooses the advice, so it tries the next few combinations and the last ones. */
static bool has_later_valid(const struct pcs_plan *plan, const struct pcs_sweep_request *request)
{
    const struct pcs_sweep *sweep = plan->sweep;
    const uint64_t margin = 100 * sweep->repeat;
    bool is_valid = false;

    for (uint64_t i = plan->refused_index + sweep->repeat; !is_valid && i < sweep->count;
         i += sweep->repeat) {
        struct pcs_scenario scenario;
        struct pcs_error ignored;
        if ((i - plan->refused_index > margin && sweep->count - i > margin) ||
            pcs_sweep_is_excluded(sweep, i) ||
            pcs_sweep_scenario(sweep, i, &scenario, &ignored) < 0)
            continue;
        is_valid = !request->is_machine_forced ||
                   check_machine(request->machine, &scenario, &ignored) == PCS_OK;
        pcs_scenario_fini(&scenario);
    }
    return is_valid;
}

enum pcs_status pcs_plan_make(const struct pcs_sweep *sweep,
                              const struct pcs_sweep_request *request, struct pcs_plan *plan,
                              struct pcs_error *error)
{
    const uint64_t count = sweep->count;
    struct plan_notices notices = {.out = &request->notices};
    enum pcs_status status = PCS_OK;

    *plan = (struct pcs_plan){.sweep = sweep,
                              .launcher.time_limit_s = request->time_limit_s,
                              .is_machine_forced = request->is_machine_forced,
                              .hash = request->is_machine_forced ? request->machine : 0,
                              .needs_folders = request->keep_runs};
    plan->writes_folders = plan->needs_folders || sweep->has_trace_key;
    pcs_plan_reserve(plan, count, sweep->axes_n + (sweep->has_policy_key ? PCS_POLICY_KEYS : 0));
    plan->keys_n = sweep->axes_n;
    for (int key = 0; key < sweep->axes_n; key++)
        plan->keys[key] = pcs_sweep_key(sweep, key);
    if (sweep->has_policy_key)
        pcs_policy_runs_add_keys(plan);
    if (request->uses_stored_launcher)
        status = pcs_launcher_file_read(&plan->launcher, request->folder, error);
    for (uint64_t index = 0; status == PCS_OK && index < count;) {
        if (pcs_sweep_is_excluded(sweep, index))
            index += sweep->repeat;
        else
            status = add_seeds(plan, &index, request, &notices, error);
    }
    plan->has_valid = plan->runs_n > 0 || (plan->has_refused && has_later_valid(plan, request));
    if (status == PCS_OK &&
        pcs_sweep_audit_finish(&plan->audit, sweep, &request->notices, error) < 0)
        status = refuse(plan, sweep->count);
    if (!plan->has_policy)
        plan->keys_n = sweep->axes_n;
    finish_notices(&notices, status);
    if (status == PCS_OK && plan->runs_n == 0)
        return PCS_REFUSE(error, "every combination is excluded; expected one at least");
    if (status == PCS_OK && plan->double_n > 0)
        pcs_notify(&request->notices, "%zu combinations are the same run as one before",
                   plan->double_n);
    return status;
}

void pcs_plan_fini(struct pcs_plan *plan)
{
    pcs_sweep_audit_fini(&plan->audit);
    pcs_spellings_fini(&plan->spellings);
    pcs_dictionary_fini(&plan->clusters);
    pcs_dictionary_fini(&plan->labels);
    pcs_dictionary_fini(&plan->inputs);
    pcs_dictionary_fini(&plan->read_files);
    pcs_dictionary_fini(&plan->simgrid_options);
    pcs_launcher_options_fini(&plan->launcher);
    for (int i = 0; i < plan->alias_ids.n; i++)
        free(plan->aliases[i].runs);
    free(plan->aliases);
    pcs_dictionary_fini(&plan->alias_ids);
    pcs_dictionary_fini(&plan->ids);
    for (size_t i = 0; i < plan->runs_n; i++)
        free(plan->runs[i].stored.text);
    free(plan->keys);
    free(plan->runs);
    *plan = (struct pcs_plan){0};
}
