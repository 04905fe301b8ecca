/*
 * The validity test decides which machine answers: rounds where the test passes; otherwise messages
 * if they are affordable; otherwise rounds with a widened interval.
 */
#include "sim/tools/compare/comparison.h"

static enum pcs_status calibrate(struct pcs_comparison *c, int rule, struct pcs_error *error)
{
    struct pcs_compare_plan *plan = &c->plans[rule];
    const struct pcs_trial trial = pcs_compare_trial(c, rule);

    for (int i = 0; i < rule; i++) {
        if (c->plans[i].calibration &&
            pcs_rounds_share_calibration(&c->job.rules[i].scenario, trial.rule)) {
            plan->calibration = c->plans[i].calibration;
            return PCS_OK;
        }
    }
    const enum pcs_status status =
        pcs_trial_calibrate(&trial, pcs_compare_test_steps(c), &plan->calibration, error);
    plan->owns_calibration = status == PCS_OK;
    return status;
}

static enum pcs_status bound(const struct pcs_trial *trial, const struct pcs_segment *segment,
                             struct pcs_rounds_bounds *bounds, struct pcs_error *error)
{
    [[gnu::cleanup(pcs_trial_input_fini)]] struct pcs_trial_input input = {};
    const enum pcs_status status = pcs_trial_input_init(&input, trial, segment, error);

    return status == PCS_OK ? pcs_rounds_bound(&input.run, bounds, error) : status;
}

static void test_validity(void *context, size_t i, const atomic_bool *stop)
{
    struct pcs_comparison *c = context;
    struct pcs_compare_plan *plan = &c->plans[i];
    struct pcs_trial sync = pcs_compare_trial(c, 0), rule = pcs_compare_trial(c, (int)i);
    struct pcs_rounds_bounds sync_bounds, rule_bounds;
    struct pcs_segment segment;

    if (i == 0 || (int)i < c->simulated_n || plan->machine != PCS_ON_ROUNDS ||
        c->job.rules[i].is_halved)
        return;
    sync.stop = rule.stop = stop;
    sync.machine = PCS_ON_ROUNDS; /* It may have moved to messages before this rule was added. */
    plan->status =
        pcs_trial_find_typical_steps(&rule, pcs_compare_test_steps(c), &segment, &plan->error);
    if (plan->status == PCS_OK)
        plan->status = bound(&sync, &segment, &sync_bounds, &plan->error);
    if (plan->status == PCS_OK)
        plan->status = bound(&rule, &segment, &rule_bounds, &plan->error);
    if (plan->status == PCS_OK)
        plan->validity = pcs_rounds_validate(&sync_bounds, &rule_bounds);
}

/* The baseline moves too, so that a rule is compared with it on the same machine. */
static void move_doubtful_rules(struct pcs_comparison *c, enum pcs_simulator machine)
{
    for (int i = 0; i < c->job.rules_n; i++)
        if (i == 0 || c->plans[i].validity.reason)
            c->plans[i].machine = machine;
}

static enum pcs_status test_new_rules(struct pcs_comparison *c, struct pcs_error *error)
{
    enum pcs_status status = PCS_OK;

    for (int i = c->simulated_n; i < c->job.rules_n && status == PCS_OK; i++)
        if (c->plans[i].machine == PCS_ON_ROUNDS)
            status = calibrate(c, i, error);
    if (status != PCS_OK)
        return status;
    return pcs_compare_for_each_rule(
        c, (struct pcs_compare_tasks){.work = test_validity, .context = c}, error);
}

enum pcs_status pcs_compare_choose_further_machines(struct pcs_comparison *c,
                                                    struct pcs_error *error)
{
    if (c->plans[0].resample_machine != PCS_ON_ROUNDS)
        return PCS_OK;
    const enum pcs_status status = test_new_rules(c, error);
    for (int i = c->simulated_n; i < c->job.rules_n; i++)
        if (c->plans[i].validity.reason || c->job.rules[i].is_halved)
            c->plans[i].machine = c->plans[0].machine;
    return status;
}

enum pcs_status pcs_compare_choose_machines(struct pcs_comparison *c, struct pcs_error *error)
{
    bool wants_messages = false;

    if (c->plans[0].machine != PCS_ON_ROUNDS)
        return PCS_OK;
    const enum pcs_status status = test_new_rules(c, error);
    for (int i = 1; i < c->job.rules_n; i++)
        wants_messages |= c->plans[i].validity.reason || c->plans[i].machine != PCS_ON_ROUNDS;
    if (status != PCS_OK || !wants_messages || c->job.request->machine)
        return status;

    move_doubtful_rules(c, PCS_ON_BUILT_IN);
    const struct pcs_compare_forecast forecast = pcs_compare_fit(c);
    if (!forecast.is_affordable) {
        move_doubtful_rules(c, PCS_ON_ROUNDS);
        pcs_compare_fit(c);
    } else if (c->monitor.announce) {
        c->monitor.announce(c->monitor.context, &forecast);
    }
    return PCS_OK;
}
