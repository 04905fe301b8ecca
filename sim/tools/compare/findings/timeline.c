/*
 * Simulates a few typical steps again for the page's picture, under the baseline and the advice.
 */
#include <math.h>
#include <sys/param.h>

#include <gsl/gsl_statistics_double.h>

#include "sim/base/text/allocate.h"
#include "sim/tools/compare/comparison.h"

/* The usual compute time is the median of at most this many evenly spaced steps. */
#define STEPS_SAMPLED 509U

static double find_usual_s(const struct pcs_sequence *sequence)
{
    const size_t n = MIN(sequence->pass_steps, STEPS_SAMPLED);
    double means_s[STEPS_SAMPLED];

    for (size_t i = 0; i < n; i++)
        means_s[i] = sequence->loads[i * sequence->pass_steps / n].mean_s;
    return gsl_stats_median(means_s, 1, n);
}

/* @return where the drawn steps begin that have the mean waiting, and no warm-up or checkpoint
 * @param needed  steps that must follow inside the pass */
static uint32_t find_typical_steps(const struct pcs_sequence *sequence, uint32_t needed)
{
    const double usual_s = find_usual_s(sequence);
    const double waiting_s = sequence->mean.slowest_s - sequence->mean.mean_s;
    double least_s = INFINITY;
    uint32_t best = 0;

    for (uint32_t first = 0; first + needed <= sequence->pass_steps; first++) {
        double more_waiting_s = 0, unusual_s = 0;
        for (uint32_t i = first; i < first + PCS_TIMELINE_DRAWN_STEPS; i++) {
            const struct pcs_step_load *load = &sequence->loads[i];
            more_waiting_s += load->slowest_s - load->mean_s - waiting_s;
            unusual_s += fabs(load->mean_s - usual_s);
        }
        if (fabs(more_waiting_s) + unusual_s < least_s) {
            least_s = fabs(more_waiting_s) + unusual_s;
            best = first;
        }
    }
    return best;
}

static bool is_drawn(const struct pcs_comparison *c, int rule)
{
    return rule == 0 || rule == c->answer.chosen;
}

/* Message-level machines draw a distribution's times themselves, and so begin at its first step. */
static uint32_t choose_first_step(const struct pcs_comparison *c)
{
    uint32_t needed = PCS_TIMELINE_DRAWN_STEPS;

    for (int i = 0; !pcs_compare_replays(&c->job) && i < c->job.rules_n; i++) {
        const struct pcs_trial trial = pcs_compare_trial(c, i);
        if (!is_drawn(c, i))
            continue;
        if (c->plans[i].resample_machine != PCS_ON_ROUNDS)
            return 0;
        const struct pcs_segment segment = pcs_trial_first_steps(&trial, PCS_TIMELINE_STEPS);
        const uint32_t steps = roundup(segment.steps, pcs_round_steps(&trial.rule->collective));
        needed = MAX(needed, steps);
    }
    return find_typical_steps(&c->first.sequence, needed);
}

static void keep_step(void *context, const struct pcs_timeline_step *step, int64_t taken_round)
{
    struct pcs_timeline_step **end = context;

    if (taken_round != PCS_TAKEN_SKIPPED)
        *(*end)++ = *step;
}

static void record_timeline(void *context, size_t i, const atomic_bool *stop)
{
    struct pcs_comparison *c = context;
    struct pcs_compare_plan *plan = &c->plans[i];
    struct pcs_trial trial = pcs_compare_trial(c, (int)i);
    struct pcs_segment segment = pcs_trial_first_steps(&trial, PCS_TIMELINE_STEPS);
    struct pcs_answer_sample unused;

    if (!is_drawn(c, (int)i))
        return;
    struct pcs_timeline_step *steps =
        PCS_NEW(struct pcs_timeline_step, (size_t)c->job.replicas * PCS_TIMELINE_STEPS);
    struct pcs_timeline_step *end = steps;
    const struct pcs_compare_observer observer = {
        .step = keep_step, .context = &end, .steps = PCS_TIMELINE_STEPS};
    segment.first = c->answer.timeline_step;
    trial.stop = stop;
    trial.machine = plan->resample_machine;
    plan->status = pcs_trial_run_segment(&trial, &segment, &observer, &unused, &plan->error);
    c->answer.rules[i].steps = c->timelines[i > 0] = steps;
    c->answer.rules[i].steps_n = (size_t)(end - steps);
}

enum pcs_status pcs_compare_record_timelines(struct pcs_comparison *c, struct pcs_error *error)
{
    c->answer.timeline_step = choose_first_step(c);
    return pcs_compare_for_each_rule(
        c, (struct pcs_compare_tasks){.work = record_timeline, .context = c}, error);
}
