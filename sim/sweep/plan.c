#define _GNU_SOURCE /* strsep */
#include "sim/sweep/plan.h"

#include <stdlib.h>
#include <string.h>

#include "sim/app/launch/smpirun.h"
#include "sim/cli/command.h"
#include "sim/sweep/sweep_folder.h"
#include "sim/text/words.h"

static int out_of_memory(void)
{
    fprintf(stderr, "pcollsim sweep: out of memory\n");
    return PCS_EXIT_FAILED;
}

void pcs_plan_print_settings(const struct pcs_sweep *sweep, uint64_t index, FILE *out)
{
    for (int key = 0; key < sweep->axes_n; key++)
        fprintf(out, " %s=%s", pcs_sweep_key(sweep, key), pcs_sweep_value(sweep, index, key));
}

/** The message of a bad combination, with what it is made of where it is not plain. */
static int refuse(const struct pcs_sweep *sweep, uint64_t index, const struct pcs_error *error)
{
    fprintf(stderr, "%s\n", error->text);
    if (sweep->axes_n > 0) {
        fputs("pcollsim sweep: that is the run with", stderr);
        pcs_plan_print_settings(sweep, index, stderr);
        fputs("; `exclude` leaves out what cannot be\n", stderr);
    }
    return PCS_EXIT_BAD;
}

/** Print those of @p lines that are not among @p told yet. */
static void tell_once(char *lines, struct pcs_words *told)
{
    for (char *line; (line = strsep(&lines, "\n")) && *line;) {
        int i = 0;
        while (i < told->items_n && strcmp(told->items[i], line) != 0)
            i++;
        if (i == told->items_n) {
            fprintf(stderr, "%s\n", line);
            pcs_words_add(told, "%s", line);
        }
    }
}

struct pcs_planned_run *pcs_plan_find(const struct pcs_plan *plan, const char *id)
{
    struct pcs_planned_run *run;

    HASH_FIND(hh, plan->by_id, id, PCS_RUN_ID_LENGTH, run);
    return run;
}

struct pcs_planned_run *pcs_plan_find_former(const struct pcs_plan *plan, const char *id)
{
    struct pcs_planned_run *run;

    HASH_FIND(former_hh, plan->by_former_id, id, PCS_RUN_ID_LENGTH, run);
    return run;
}

const struct pcs_planned_run *pcs_plan_find_stored(const struct pcs_plan *plan, const char *id)
{
    if (strlen(id) != PCS_RUN_ID_LENGTH)
        return NULL;
    const struct pcs_planned_run *run = pcs_plan_find(plan, id);
    for (size_t i = 0; !run && i < plan->runs_n; i++) {
        if (strcmp(plan->runs[i].stored.folder, id) == 0)
            run = &plan->runs[i];
    }
    return run ? run : pcs_plan_find_former(plan, id);
}

int pcs_plan_find_key(const struct pcs_plan *plan, const char *key)
{
    int i = plan->keys_n - 1;

    while (i >= 0 && strcmp(plan->keys[i], key) != 0)
        i--;
    return i;
}

/* A run on another machine must not replace runs/ID, which release 0.1.0 made under SMPI. */
struct pcs_file_path pcs_plan_run_folder(const struct pcs_plan *plan,
                                         const struct pcs_planned_run *run, const char *folder)
{
    const bool is_usual =
        run->is_default_machine && !(plan->is_machine_forced && plan->sweep->origin.is_format_0);

    if (is_usual || *run->stored.folder)
        return pcs_path("%s/runs/%s", folder, *run->stored.folder ? run->stored.folder : run->id);
    return pcs_path("%s/runs/%s-%s", folder, run->id, pcs_simulator_name(run->machine));
}

int pcs_plan_reserve(struct pcs_plan *plan, size_t runs_n, int keys_n)
{
    plan->runs =
        calloc(runs_n, sizeof *plan->runs); /* the hash wants them to stay in their place */
    plan->keys = calloc(runs_n + 1, (size_t)keys_n * sizeof *plan->keys);
    plan->keys_n = keys_n;
    return plan->runs && plan->keys ? 0 : -1;
}

void pcs_plan_append(struct pcs_plan *plan)
{
    struct pcs_planned_run *run = &plan->runs[plan->runs_n++];
    struct pcs_planned_run *first = pcs_plan_find(plan, run->id);

    run->values = plan->keys + plan->runs_n * (size_t)plan->keys_n;
    run->is_twin = first;
    if (first)
        first->twin = run;
    else
        HASH_ADD(hh, plan->by_id, id, PCS_RUN_ID_LENGTH, run);
    plan->hash = 31 * plan->hash + strtoull(run->id, NULL, 16);
}

/* With a single candidate, the triggers first and last are translated to the same quorum. */
static bool is_twin_of(const struct pcs_plan *plan, const struct pcs_planned_run *first,
                       uint64_t index)
{
    const int key = pcs_plan_find_key(plan, "collective.trigger");

    return key >= 0 && !first->twin &&
           (strcmp(first->values[key], "last") == 0) !=
               (strcmp(pcs_sweep_value(plan->sweep, index, key), "last") == 0);
}

static int add_former_id(struct pcs_plan *plan, struct pcs_planned_run *run,
                         const struct pcs_scenario *scenario)
{
    struct pcs_scenario former = *scenario;

    if (!pcs_scenario_restore_format_1_schedule(&former))
        return 0;
    if (pcs_scenario_run_id(&former, run->former_id) < 0)
        return -1;
    HASH_ADD(former_hh, plan->by_former_id, former_id, PCS_RUN_ID_LENGTH, run);
    return 0;
}

/** Add a run unless it is there. @return 0, or -1 without memory */
static int add(struct pcs_plan *plan, const struct pcs_planned_run *model,
               const struct pcs_scenario *scenario)
{
    struct pcs_planned_run *run = &plan->runs[plan->runs_n];

    *run = *model;
    run->seed = scenario->seed;
    if (pcs_scenario_run_id(scenario, run->id) < 0)
        return -1;
    const struct pcs_planned_run *first = pcs_plan_find(plan, run->id);
    if (first && !is_twin_of(plan, first, run->index)) {
        plan->double_n++;
        return 0;
    }
    pcs_plan_append(plan);
    for (int key = 0; key < plan->keys_n; key++)
        run->values[key] = pcs_sweep_value(plan->sweep, run->index, key);
    return add_former_id(plan, run, scenario);
}

static enum pcs_status check_machine(enum pcs_simulator machine,
                                     const struct pcs_scenario *scenario, struct pcs_error *error)
{
    return machine == PCS_ON_SMPI ? pcs_smpirun_check(scenario, error)
                                  : pcs_simulator_check(machine, scenario, error);
}

/** Add the runs of a combination, one for each seed. @return an exit code, after a message */
static int add_seeds(struct pcs_plan *plan, uint64_t index, const enum pcs_simulator *machine,
                     struct pcs_words *told)
{
    struct pcs_scenario scenario;
    struct pcs_error error;
    int rc = 0;

    if (pcs_sweep_scenario(plan->sweep, index, &scenario, &error) < 0)
        return refuse(plan->sweep, index, &error);
    if (machine && check_machine(*machine, &scenario, &error) != PCS_OK) {
        pcs_scenario_fini(&scenario);
        return refuse(plan->sweep, index, &error);
    }
    tell_once(scenario.left_out, told);
    const enum pcs_simulator usual = pcs_simulator_for(&scenario);
    struct pcs_planned_run model = {.data = pcs_data_digest(&scenario),
                                    .machine = machine ? *machine : usual,
                                    .is_default_machine = !machine || *machine == usual,
                                    .trains = scenario.train.model != PCS_TRAIN_NONE,
                                    .has_barrier = scenario.barrier};
    for (uint64_t i = 0; rc == 0 && i < plan->sweep->repeat; i++) {
        model.index = index + i;
        rc = add(plan, &model, &scenario);
        pcs_sweep_add_seed(&scenario, 1);
    }
    pcs_scenario_fini(&scenario);
    return rc < 0 ? out_of_memory() : PCS_EXIT_GOOD;
}

int pcs_plan_make(const struct pcs_sweep *sweep, const enum pcs_simulator *machine,
                  struct pcs_plan *plan)
{
    const uint64_t count = sweep->count;
    struct pcs_words told = {0};
    int code = PCS_EXIT_GOOD;

    *plan = (struct pcs_plan){
        .sweep = sweep, .is_machine_forced = machine, .hash = machine ? *machine : 0};
    if (pcs_plan_reserve(plan, count, sweep->axes_n) < 0)
        return out_of_memory();
    for (int key = 0; key < sweep->axes_n; key++)
        plan->keys[key] = pcs_sweep_key(sweep, key);
    for (uint64_t index = 0; code == PCS_EXIT_GOOD && index < count; index += sweep->repeat) {
        if (!pcs_sweep_is_excluded(sweep, index))
            code = add_seeds(plan, index, machine, &told);
    }
    pcs_words_fini(&told);
    if (code == PCS_EXIT_GOOD && plan->runs_n == 0) {
        fprintf(stderr, "pcollsim sweep: every combination is excluded; expected one at least\n");
        code = PCS_EXIT_BAD;
    }
    if (plan->double_n > 0)
        fprintf(stderr, "pcollsim sweep: %zu combinations are the same run as one before\n",
                plan->double_n);
    return code;
}

void pcs_plan_fini(struct pcs_plan *plan)
{
    HASH_CLEAR(former_hh, plan->by_former_id);
    HASH_CLEAR(hh, plan->by_id);
    for (size_t i = 0; i < plan->runs_n; i++)
        free(plan->runs[i].stored.text);
    free(plan->keys);
    free(plan->runs);
    *plan = (struct pcs_plan){0};
}
