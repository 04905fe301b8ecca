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

const char *pcs_built_in_find_lack(const struct pcs_scenario *s)
{
    if (s->collective.kind == PCS_KIND_MPI)
        return "collective.kind: mpi";
    if (s->simgrid_options.text)
        return PCS_SIMGRID_OPTIONS_KEY;
    return s->platform.model == PCS_PLATFORM_FILE ? "platform: a file of its own" : NULL;
}
