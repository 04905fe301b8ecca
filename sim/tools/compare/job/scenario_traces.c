#include "sim/tools/compare/job/scenario_traces.h"

#include <sys/param.h>

void pcs_compare_align_traces(struct pcs_scenario *scenario)
{
    const int ranks = scenario->ranks * pcs_drawn_gpus(scenario);

    pcs_delay_choose_copies(&scenario->compute, ranks, PCS_COPIES_ALIGNED);
    pcs_delay_choose_copies(&scenario->delay, ranks, PCS_COPIES_ALIGNED);
}

uint32_t pcs_compare_copied_steps(const struct pcs_compare_job *job, enum pcs_copy_method method)
{
    const struct pcs_scenario *s = &job->source;

    if (pcs_compare_is_measured(job))
        return 0;
    const int ranks = s->ranks * pcs_drawn_gpus(s);
    const uint32_t compute_steps = pcs_delay_copied_steps(&s->compute, ranks, method);
    const uint32_t delay_steps = pcs_delay_copied_steps(&s->delay, ranks, method);
    return MAX(compute_steps, delay_steps);
}

void pcs_compare_explain_traces(const struct pcs_compare_job *job, uint32_t steps,
                                struct pcs_words *assumptions)
{
    const uint32_t trace_steps = pcs_compare_copied_steps(job, PCS_COPIES_ALIGNED);

    if (trace_steps > 0)
        pcs_words_add(assumptions,
                      "Further ranks: they repeat a trace's deviations from other steps (copies: "
                      "aligned). Steps that are slow everywhere, such as checkpoints, stay in "
                      "place, and the recurring pauses of a single rank are not copied.");
    if (trace_steps > steps)
        pcs_words_add(assumptions,
                      "Steps of the trace: the first %u of %u are simulated. Later steps only "
                      "supply deviations for the further ranks.",
                      steps, trace_steps);
    if (pcs_compare_copied_steps(job, PCS_COPIES_SHIFTED) > 0)
        pcs_words_add(assumptions,
                      "Shifted copies: further ranks replay a trace from random steps, as the "
                      "scenario asks (copies: shifted). Steps that are slow everywhere, such as "
                      "checkpoints, then act as stragglers, which overstates the gain.");
}
