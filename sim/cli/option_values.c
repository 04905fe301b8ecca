#include "sim/cli/option_values.h"

#include "sim/text/quantity.h"

int pcs_machine_option(const struct pcs_usage *usage, const char *name, enum pcs_simulator *machine)
{
    *machine = pcs_simulator_find(name);
    if (*machine == PCS_SIMULATORS)
        return pcs_usage_refuse(usage, "--machine %s; expected built-in, smpi, rounds or mpi",
                                name);
    return PCS_EXIT_GOOD;
}

int pcs_time_limit_option(const struct pcs_usage *usage, const char *text, double *seconds)
{
    if (text && (pcs_quantity_seconds(text, seconds) || *seconds <= 0))
        return pcs_usage_refuse(usage, "--time-limit %s: expected a time such as 600s", text);
    return PCS_EXIT_GOOD;
}
