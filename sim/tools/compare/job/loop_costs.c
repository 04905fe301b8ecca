#include "sim/tools/compare/job/loop_costs.h"

#include <math.h>

#include "sim/tools/compare/job/delivery.h"

static void charge(struct pcs_answer_sample *sample, double seconds)
{
    sample->step_s += seconds;
    sample->communication_s += seconds;
}

double pcs_loop_cost_s(const struct pcs_compare_job *job)
{
    return job->import->loop.kept_s + job->import->loop.removed_s;
}

void pcs_loop_charge_waiting(const struct pcs_compare_job *job, struct pcs_answer_sample *sample)
{
    charge(sample, pcs_loop_cost_s(job));
}

/* Before a simulated barrier, a round can run while a straggler still computes. Where the real
 * collective may leave no time for that, the rule pays for the round as the baseline does. */
static void expose_rounds(const struct pcs_compare_job *job,
                          const struct pcs_answer_sample *waiting, struct pcs_answer_sample *sample)
{
    const double round_s = waiting->communication_s - pcs_loop_cost_s(job);
    const double saved_s = waiting->step_s - pcs_loop_cost_s(job) - sample->step_s;

    charge(sample, fmax(fmin(job->import->loop.exposing_share * round_s, saved_s), 0));
}

void pcs_loop_charge_rule(const struct pcs_compare_job *job, int rule,
                          const struct pcs_answer_sample *waiting, struct pcs_answer_sample *sample)
{
    if (job->rules[rule].is_halved) {
        pcs_loop_charge_waiting(job, sample);
        return;
    }
    if (job->measured.barriers &&
        !pcs_kind_waits_for_all(job->rules[rule].scenario.collective.kind))
        expose_rounds(job, waiting, sample);
    if (!job->request->removes_collectives)
        charge(sample, job->import->loop.kept_s);
    if (!pcs_compare_is_attachable(job, rule))
        charge(sample, job->import->loop.removed_s);
}
