#include "sim/run/results/simulator.h"

enum pcs_status pcs_refuse_built_in_keys(const struct pcs_scenario *scenario, const char *machine,
                                         struct pcs_error *error)
{
    if (scenario->has_messages)
        return PCS_REFUSE(error,
                          "output.messages: the machine %s does not show single messages; expected "
                          "false, or the machine built-in",
                          machine);
    if (pcs_noise_key(scenario))
        return PCS_REFUSE(error,
                          "%s: the machine %s cannot delay single messages; expected the machine "
                          "built-in",
                          pcs_noise_key(scenario), machine);
    return PCS_OK;
}
