#include "sim/scenario/skipped_times.h"

bool pcs_skips_times(const struct pcs_scenario *scenario)
{
    return scenario->skips_times || pcs_delay_follows_steps(&scenario->compute) ||
           pcs_delay_follows_steps(&scenario->delay);
}

bool pcs_may_fall_behind_times(const struct pcs_scenario *scenario)
{
    return scenario->collective.next_step == PCS_NEXT_STEP_NEWEST &&
           (pcs_delay_find_sequence(&scenario->compute) ||
            pcs_delay_find_sequence(&scenario->delay)) &&
           !pcs_delay_follows_steps(&scenario->compute) &&
           !pcs_delay_follows_steps(&scenario->delay);
}
