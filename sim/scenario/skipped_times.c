#include "sim/scenario/skipped_times.h"

#include "workloads/distribution.h"

bool pcs_skips_times(const struct pcs_scenario *scenario)
{
    return scenario->skips_times || pcs_delay_follows_steps(&scenario->compute) ||
           pcs_delay_follows_steps(&scenario->delay);
}

void pcs_scenario_note_skipped_times(const struct pcs_scenario *scenario, struct pcs_words *notes)
{
    const struct pcs_delay_spec *model = pcs_delay_find_sequence(&scenario->compute);

    model = model ? model : pcs_delay_find_sequence(&scenario->delay);
    if (model && scenario->collective.next_step == PCS_NEXT_STEP_NEWEST &&
        !pcs_skips_times(scenario))
        pcs_words_add(notes,
                      "a rank that skips steps falls behind the others in the times of %s; set "
                      "workload.skip_times: true to give it the times of its step",
                      model->distribution->name);
}
