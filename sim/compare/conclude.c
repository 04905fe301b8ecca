/*
 * From the simulations to the answer.
 */
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "sim/compare/comparison.h"
#include "sim/compare/loop_costs.h"
#include "sim/compare/rule_caveats.h"

/* With more groups than this, a slow one that is not the last is more likely a slow node. */
#define FEW_STAGES 4
/* The network is named as a cause from these shares of a step and of the lost time on. */
#define NETWORK_STEP_SHARE 0.01
#define NETWORK_LOST_SHARE 0.05

/* ---- rows ------------------------------------------------------------------------------------ */

static struct pcs_answer_rule describe_rule(const struct pcs_comparison *c, int i)
{
    const struct pcs_compare_rule *rule = &c->job.rules[i];
    const struct pcs_scenario *s = &rule->scenario;
    const bool has_groups = pcs_kind_has_groups(s->collective.kind);

    /* Of the drawn ranks k have arrived: so many of all, on average. */
    const double arrivals = (double)pcs_arrivals_n(s) * (s->ranks + 1) / (pcs_drawn_n(s) + 1);
    struct pcs_answer_rule row = {
        .name = rule->name,
        .role = rule->is_halved ? PCS_ROLE_HALVED : PCS_ROLE_RULE,
        .plain = rule->plain,
        .is_superseded = rule->is_superseded,
        .is_named = rule->is_named,
        .machine = pcs_simulator_name(c->plans[i].machine),
        .arrivals = (int)lround(arrivals),
        .skips = s->collective.next_step == PCS_NEXT_STEP_NEWEST,
        .averages_weights = has_groups || s->collective.average == PCS_AVERAGE_WEIGHTS,
        .has_only_groups =
            has_groups && pcs_global_period(&s->collective) == 0 && s->collective.group < s->ranks,
        .every = has_groups ? 1 : pcs_round_steps(&s->collective)};
    if (rule->is_halved)
        snprintf(row.wait_for, sizeof row.wait_for, "all, 16-bit gradients");
    else
        pcs_compare_write_code(&c->job, i, pcs_compare_needs_nccl(c), &row);
    return row;
}

void pcs_compare_fill_rows(const struct pcs_comparison *c, bool omits_step,
                           struct pcs_answer *answer)
{
    const int first = omits_step ? c->seeds + c->resamples : 0, rules_n = c->job.rules_n;
    const char *machine = pcs_simulator_name(c->plans[0].machine);
    const struct pcs_answer_rule bounds[] = {{.name = "sync evened out",
                                              .wait_for = "all, evened out",
                                              .role = PCS_ROLE_EVENED,
                                              .machine = machine},
                                             {.name = "sync balanced",
                                              .wait_for = "all, balanced",
                                              .role = PCS_ROLE_BALANCED,
                                              .machine = machine}};

    answer->rules_n = 0;
    for (int i = 0; i < rules_n + 2; i++) {
        const int samples = i < rules_n ? i : PCS_SAMPLES_EVENED + i - rules_n;
        const struct pcs_answer_runs runs = {.samples = pcs_compare_samples(c, samples) + first,
                                             .waiting = pcs_compare_samples(c, 0) + first,
                                             .seeds = c->seeds,
                                             .resamples = omits_step ? 0 : c->resamples};
        if (i == rules_n && (c->slow.n == 0 || answer->suspects_stages))
            continue;
        struct pcs_answer_rule *row = &answer->rules[answer->rules_n++];
        *row = i < rules_n ? describe_rule(c, i) : bounds[i - rules_n];
        pcs_answer_estimate(&runs, row);
    }
}

/* What the slow ranks' data count where late ranks skip steps. */
static double slow_counted(const struct pcs_comparison *c)
{
    double sum = 0;

    for (int r = 0; r < c->slow.ranks; r++)
        sum += c->slow.factor[r] > 1 ? c->counted[r] / c->slow.n : 0;
    return sum;
}

/* ---- intervals ------------------------------------------------------------------------------- */

/* fmin() and fmax() pass over NAN, so an estimate without an interval gets one. */
static void widen(struct pcs_estimate *gain, const struct pcs_rounds_validity *validity)
{
    gain->low = fmax(fmin(gain->low, gain->mean) - validity->gain_below, -1);
    gain->high = fmax(gain->high, gain->mean) + validity->gain_above;
}

static void reach(struct pcs_estimate *gain, double value)
{
    if (isnan(gain->low))
        return;
    gain->low = fmin(gain->low, value);
    gain->high = fmax(gain->high, value);
}

/* One step makes the answer: give the answer without it too, and let the intervals reach it. */
static void add_answer_without_step(struct pcs_comparison *c)
{
    struct pcs_answer without = c->answer;

    pcs_compare_fill_rows(c, true, &without);
    for (int i = 0; i < without.rules_n; i++) {
        reach(&c->answer.rules[i].more_steps, without.rules[i].more_steps.mean);
        reach(&c->answer.rules[i].more_samples, without.rules[i].more_samples.mean);
    }
    pcs_answer_choose(&without, &c->slow, slow_counted(c));
    memcpy(c->answer_without, without.headline, sizeof c->answer_without);
}

/* ---- the ranks ------------------------------------------------------------------------------- */

static int find_stages(struct pcs_comparison *c)
{
    const struct pcs_import_result *measured = c->job.request->measured;
    const struct pcs_stages *stages = &c->stages;

    /* A layout settles the question, and a recording has its own. */
    if (!pcs_compare_is_measured(&c->job) || c->job.request->layout || c->answer.has_replicas ||
        (measured && measured->source == PCS_SOURCE_RECORDING))
        return 0;
    if (pcs_stages_find(c->times, c->first.log.ranks, c->first.log.steps, &c->stages) < 0)
        return -1;
    const bool is_typical = stages->n > 0 && !stages->has_outlier &&
                            (stages->n <= FEW_STAGES || stages->heaviest == stages->n - 1);
    c->answer.suspects_stages = pcs_slow_ranks_are_group(&c->slow) || (is_typical && c->slow.n > 1);
    return 0;
}

/* The network costs what a step takes beyond its slowest rank. @param inside_s  per step */
static void add_network_cause(struct pcs_comparison *c, double inside_s)
{
    const struct pcs_step_load *mean = &c->first.sequence.mean;
    const double step_s = pcs_compare_samples(c, 0)->step_s;
    const double network_s =
        fmin(step_s - mean->slowest_s, pcs_compare_samples(c, 0)->communication_s) -
        pcs_loop_cost_s(&c->job);
    const double share = network_s / (network_s + mean->slowest_s - mean->mean_s + inside_s);

    if (network_s < NETWORK_STEP_SHARE * step_s || share < NETWORK_LOST_SHARE)
        return;
    for (int i = 0; i < PCS_CAUSES; i++)
        c->answer.causes[i] = i == PCS_CAUSE_NETWORK ? share : (1 - share) * c->answer.causes[i];
}

static int find_causes(struct pcs_comparison *c)
{
    const struct pcs_step_log *log = &c->first.log;
    double *shares = c->answer.causes, between_s = 0, inside_s = 0;

    if (pcs_causes_split(c->times, log->ranks, log->steps, shares) < 0)
        return -1;
    for (const struct pcs_log_step *at = log->at; at < log->at + log->steps; at++) {
        between_s += at->load.slowest_s - at->load.mean_s;
        inside_s += at->balance < 1 - 1e-9 ? at->load.mean_s * (1 - at->balance) : 0;
    }
    for (int i = 0; inside_s > 0 && i < PCS_CAUSES; i++)
        shares[i] =
            (i == PCS_CAUSE_INSIDE ? inside_s : shares[i] * between_s) / (between_s + inside_s);
    add_network_cause(c, inside_s / log->steps);
    return 0;
}

static void add_checks(struct pcs_comparison *c)
{
    const struct pcs_compare_request *request = c->job.request;
    const struct pcs_import_result *own = request->measured;
    struct pcs_answer *answer = &c->answer;

    if (own && own->source == PCS_SOURCE_RECORDING && !*own->rule &&
        pcs_compare_is_as_measured(&c->job))
        answer->checks[answer->checks_n++] =
            (struct pcs_answer_check){request->name, 0, own->step_s, 1};
    for (int i = 0; i < request->real_runs_n; i++) {
        const struct pcs_real_run *run = &request->real_runs[i];
        answer->checks[answer->checks_n++] =
            (struct pcs_answer_check){run->name, c->job.real_rules[i], run->step_s, run->on_time};
    }
}

/* ---- pictures -------------------------------------------------------------------------------- */

static void keep_step(void *context, const struct pcs_timeline_step *step, int64_t taken_round)
{
    struct pcs_timeline_step **end = context;

    if (taken_round != PCS_TAKEN_SKIPPED)
        *(*end)++ = *step;
}

/* Simulate the first steps again, for the baseline and for the advised rule only. */
static void record_timeline(void *context, size_t i, const atomic_bool *stop)
{
    struct pcs_comparison *c = context;
    struct pcs_compare_plan *plan = &c->plans[i];
    struct pcs_trial trial = pcs_compare_trial(c, (int)i);
    const struct pcs_segment segment = pcs_trial_first_steps(&trial, PCS_TIMELINE_STEPS);
    struct pcs_answer_sample unused;

    if (i > 0 && ((int)i != c->answer.chosen || pcs_compare_warmup_steps(trial.rule) > 0))
        return;
    struct pcs_timeline_step *steps = calloc((size_t)c->job.replicas * PCS_TIMELINE_STEPS,
                                             sizeof *steps),
                             *end = steps;
    const struct pcs_compare_observer observer = {
        .step = keep_step, .context = &end, .steps = PCS_TIMELINE_STEPS};
    trial.stop = stop;
    trial.machine = plan->resample_machine;
    plan->status = steps ? pcs_trial_run_segment(&trial, &segment, &observer, &unused, &plan->error)
                         : pcs_compare_out_of_memory(&plan->error);
    c->answer.rules[i].steps = c->timelines[i > 0] = steps;
    c->answer.rules[i].steps_n = steps ? (size_t)(end - steps) : 0;
}

enum pcs_status pcs_compare_begin_answer(struct pcs_comparison *c, struct pcs_error *error)
{
    struct pcs_answer *answer = &c->answer;

    *answer = (struct pcs_answer){.ranks = c->job.replicas,
                                  .has_replicas = c->job.rules[0].scenario.replica_gpus > 1,
                                  .has_hybrid_code = pcs_compare_is_recorded_hsdp(&c->job),
                                  .no_rule = c->job.no_rule,
                                  .names = c->job.names.items,
                                  .times = c->times,
                                  .times_ranks = c->first.log.ranks,
                                  .times_steps = c->first.log.steps};
    if (find_stages(c) < 0 || find_causes(c) < 0)
        return pcs_compare_out_of_memory(error);
    pcs_compare_fill_rows(c, false, answer);
    return PCS_OK;
}

enum pcs_status pcs_compare_conclude(struct pcs_comparison *c, struct pcs_error *error)
{
    struct pcs_answer *answer = &c->answer;

    pcs_compare_fill_rows(c, false, answer);
    if (c->omits_worst_step)
        add_answer_without_step(c);
    for (int i = 1; i < c->job.rules_n; i++) {
        if (c->plans[i].machine == PCS_ON_ROUNDS && c->plans[i].validity.reason) {
            widen(&answer->rules[i].more_steps, &c->plans[i].validity);
            widen(&answer->rules[i].more_samples, &c->plans[i].validity);
        }
        pcs_recorded_network_widen(&c->network, &answer->rules[i].more_steps);
        pcs_recorded_network_widen(&c->network, &answer->rules[i].more_samples);
    }
    pcs_answer_choose(answer, &c->slow, slow_counted(c));
    add_checks(c);
    const int rc = pcs_compare_add_caveats(c);
    pcs_compare_explain(c);
    pcs_compare_explain_delivery(c);
    if (rc < 0 || c->assumptions.failed || c->warnings.failed || c->remarks.failed)
        return pcs_compare_out_of_memory(error);
    answer->assumptions = c->assumptions.items;
    answer->assumptions_n = c->assumptions.items_n;
    answer->warnings = c->warnings.items;
    answer->warnings_n = c->warnings.items_n;
    answer->remarks = c->remarks.items;
    return pcs_compare_for_each_rule(
        c, (struct pcs_compare_tasks){.work = record_timeline, .context = c}, error);
}
