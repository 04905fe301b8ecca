/*
 * Runs every rule on every variant of the compute times, one variant after the other.
 */
#include <math.h>
#include <sys/param.h>

#include "sim/studies/compare/comparison.h"
#include "sim/studies/compare/job/loop_costs.h"
#include "sim/studies/compare/steps/bounds.h"

enum pcs_status pcs_compare_for_each_rule(struct pcs_comparison *c, struct pcs_compare_tasks tasks,
                                          struct pcs_error *error)
{
    tasks.n = (size_t)c->job.rules_n;
    tasks.threads = c->threads;
    tasks.samples = c->seeds + c->resamples + pcs_compare_count_alternatives(c);
    for (size_t i = 0; !c->monitor.run && i < tasks.n; i++)
        tasks.work(tasks.context, i, NULL);
    if (c->monitor.run && !c->monitor.run(c->monitor.context, &tasks)) {
        pcs_error_set(error, "interrupted; no result");
        return PCS_FAILED;
    }
    for (size_t i = 0; i < tasks.n; i++) {
        if (c->plans[i].status != PCS_OK) {
            pcs_error_set(error, "%s: %s", c->job.rules[i].name, c->plans[i].error.text);
            return c->plans[i].status;
        }
    }
    return PCS_OK;
}

/* ---- one variant ----------------------------------------------------------------------------- */

struct turn {
    struct pcs_comparison *comparison;
    const struct pcs_variant *variant;
    int number;
};

static int find_skipping_rule(const struct pcs_compare_job *job)
{
    for (int i = 0; i < job->rules_n; i++)
        if (job->rules[i].scenario.collective.next_step == PCS_NEXT_STEP_NEWEST)
            return i;
    return -1;
}

static double rescale(double value, double part, double whole)
{
    return part > 0 ? value * whole / part : value + whole;
}

/* Messages covered only a part of the variant. The rounds machine shows how the whole differs from
 * that part, and its own error cancels in that ratio. */
static enum pcs_status extend(const struct pcs_comparison *c, struct pcs_trial trial,
                              uint32_t steps, struct pcs_answer_sample *s, struct pcs_error *error)
{
    struct pcs_answer_sample part, whole;

    trial.machine = PCS_ON_ROUNDS;
    enum pcs_status status = pcs_trial_run(&trial, steps, NULL, &part, error);
    if (status == PCS_OK)
        status =
            pcs_trial_run(&trial, pcs_compare_steps(c, PCS_ON_ROUNDS, false), NULL, &whole, error);
    if (status != PCS_OK)
        return status;
    s->step_s = rescale(s->step_s, part.step_s, whole.step_s);
    s->computing_s = fmin(rescale(s->computing_s, part.computing_s, whole.computing_s), s->step_s);
    s->communication_s =
        fmin(rescale(s->communication_s, part.communication_s, whole.communication_s),
             s->step_s - s->computing_s);
    s->never = fmin(fmax(s->never + whole.never - part.never, 0), 1);
    s->late = fmin(rescale(s->late, part.late, whole.late), 1 - s->never);
    s->late_steps = fmax(rescale(s->late_steps, part.late_steps, whole.late_steps), s->late);
    s->on_time = 1 - s->late - s->never;
    if (s->age_max_steps < whole.age_max_steps)
        s->age_max_steps = whole.age_max_steps;
    return PCS_OK;
}

static void simulate(void *context, size_t i, const atomic_bool *stop)
{
    const struct turn *turn = context;
    struct pcs_comparison *c = turn->comparison;
    struct pcs_compare_plan *plan = &c->plans[i];
    struct pcs_trial trial = pcs_compare_trial(c, (int)i);
    const bool is_resample = turn->variant->spec.is_resampled;
    const bool counts = turn->number == 0 && (int)i == find_skipping_rule(&c->job);

    if ((int)i < c->simulated_n)
        return;
    trial.variant = turn->variant;
    trial.stop = stop;
    if (is_resample)
        trial.machine = plan->resample_machine;
    const uint32_t steps =
        is_resample ? pcs_compare_steps(c, trial.machine, true) : pcs_compare_rule_steps(c, (int)i);
    struct pcs_answer_sample *sample = &pcs_compare_samples(c, (int)i)[turn->number];
    plan->status = pcs_trial_run(&trial, steps, counts ? c->counted : NULL, sample, &plan->error);
    if (plan->status == PCS_OK && trial.machine != plan->resample_machine &&
        steps < trial.variant->sequence.pass_steps)
        plan->status = extend(c, trial, steps, sample, &plan->error);
}

/* Waiting for all with balanced work, and with the slow ranks repaired. */
static int add_bounds(struct pcs_comparison *c, const struct pcs_variant *variant, int number)
{
    const int evened = PCS_SAMPLES_EVENED, balanced = PCS_SAMPLES_BALANCED;
    const struct pcs_sync_model model =
        pcs_sync_model_fit(&c->job.rules[0].scenario, &variant->sequence,
                           pcs_compare_samples(c, 0)[number].step_s, c->job.allreduce_s);
    struct pcs_sequence repaired;

    pcs_compare_samples(c, balanced)[number] =
        pcs_sync_model_predict(&model, &variant->sequence, true);
    if (c->slow.n == 0)
        return 0;
    if (number > 0 && number < c->seeds && pcs_compare_repair(c, &variant->log) < 0)
        return -1;
    const int rc = pcs_sequence_init(&repaired, &c->repaired, &variant->spec);
    if (rc == 0)
        pcs_compare_samples(c, evened)[number] = pcs_sync_model_predict(&model, &repaired, false);
    pcs_sequence_fini(&repaired);
    return rc;
}

static void charge_new_samples(struct pcs_comparison *c, int number)
{
    struct pcs_answer_sample *waiting = &pcs_compare_samples(c, 0)[number];

    if (c->simulated_n == 0) {
        pcs_loop_charge_waiting(&c->job, waiting);
        pcs_loop_charge_waiting(&c->job, &pcs_compare_samples(c, PCS_SAMPLES_EVENED)[number]);
        pcs_loop_charge_waiting(&c->job, &pcs_compare_samples(c, PCS_SAMPLES_BALANCED)[number]);
    }
    for (int i = c->simulated_n > 0 ? c->simulated_n : 1; i < c->job.rules_n; i++)
        pcs_loop_charge_rule(&c->job, i, waiting, &pcs_compare_samples(c, i)[number]);
}

static enum pcs_status run_variant(struct pcs_comparison *c, const struct pcs_variant *variant,
                                   int number, struct pcs_error *error)
{
    struct turn turn = {c, variant, number};
    const int sample = MIN(number + 1, c->seeds + c->resamples + pcs_compare_count_alternatives(c));
    const struct pcs_compare_tasks tasks = {.work = simulate, .context = &turn, .sample = sample};
    const enum pcs_status status = pcs_compare_for_each_rule(c, tasks, error);

    if (status != PCS_OK)
        return status;
    if (c->simulated_n == 0 && add_bounds(c, variant, number) < 0)
        return pcs_compare_out_of_memory(error);
    charge_new_samples(c, number);
    return PCS_OK;
}

static enum pcs_status run_further_variant(struct pcs_comparison *c, int number,
                                           struct pcs_error *error)
{
    const int reading = number - c->seeds - c->resamples;
    const bool is_seed = number < c->seeds;
    const struct pcs_sequence_spec spec = {.seed = c->first.spec.seed + (uint64_t)number,
                                           .is_resampled = !is_seed && reading < 0,
                                           .omits_step = reading == PCS_WITHOUT_WORST_STEP,
                                           .omitted_step = c->worst_step,
                                           .shifts_levels = reading == PCS_WITH_NODE_STALLS};
    struct pcs_variant variant;
    enum pcs_status status =
        pcs_variant_init(&variant, &c->job, is_seed ? NULL : &c->first.log, &spec, error);

    if (status == PCS_OK && is_seed && c->simulated_n == 0 &&
        pcs_compare_add_to_profile(c, &variant.log) < 0)
        status = pcs_compare_out_of_memory(error);
    if (status == PCS_OK)
        status = run_variant(c, &variant, number, error);
    pcs_variant_fini(&variant);
    return status;
}

enum pcs_status pcs_compare_run_variants(struct pcs_comparison *c, struct pcs_error *error)
{
    enum pcs_status status = run_variant(c, &c->first, 0, error);
    const int samples = c->seeds + c->resamples;

    for (int i = 1; status == PCS_OK && i < samples + PCS_ALTERNATIVES; i++)
        if (i < samples || c->alternatives[i - samples].is_simulated)
            status = run_further_variant(c, i, error);
    c->simulated_n = c->job.rules_n;
    return status;
}

enum pcs_status pcs_compare_run_new_rules(struct pcs_comparison *c, struct pcs_error *error)
{
    if (c->simulated_n == c->job.rules_n)
        return PCS_OK;
    for (int i = c->simulated_n; i < c->job.rules_n; i++)
        if (pcs_compare_plan_rule(c, i, error) < 0)
            return PCS_FAILED;
    const enum pcs_status status = pcs_compare_choose_further_machines(c, error);
    return status == PCS_OK ? pcs_compare_run_variants(c, error) : status;
}
