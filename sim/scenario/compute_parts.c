#include "sim/scenario/compute_parts.h"

#include "workloads/distribution.h"

/* A measured time is cut into equal parts, and the parts of a constant time are equal anyway. */
static uint32_t draws_of(const struct pcs_delay_spec *compute, uint32_t parts)
{
    const bool is_even =
        compute->distribution == &pcs_constant || pcs_delay_find(compute, &pcs_trace);

    return is_even || parts == 0 ? 1 : parts;
}

uint32_t pcs_compute_draws(const struct pcs_scenario *scenario)
{
    return draws_of(&scenario->compute, scenario->compute_parts);
}

bool pcs_compute_parts_adopt(struct pcs_scenario *scenario, uint32_t parts)
{
    if (scenario->compute_parts > 0 || draws_of(&scenario->compute, parts) == 1)
        return false;
    scenario->compute_parts = parts;
    return true;
}
