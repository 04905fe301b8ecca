#include "sim/cli/option_values.h"

#include <inttypes.h>
#include <stdlib.h>

#include "sim/base/text/quantity.h"
#include "sim/scenario/network/cluster_name.h"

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

int pcs_size_option(const struct pcs_usage *usage, const char *name, const char *text,
                    uint64_t *bytes)
{
    struct pcs_typed_size size;

    if (!text)
        return PCS_EXIT_GOOD;
    const char *problem = pcs_quantity_typed_size(text, &size);
    if (problem)
        return pcs_usage_refuse(usage, "%s %s: %s; expected a size such as 64KiB or 4GB", name,
                                text, problem);
    pcs_size_option_note(usage, name, text);
    *bytes = size.bytes;
    return PCS_EXIT_GOOD;
}

void pcs_size_option_note(const struct pcs_usage *usage, const char *name, const char *text)
{
    struct pcs_typed_size size;

    if (text && !pcs_quantity_typed_size(text, &size) && size.looks_like_bits)
        fprintf(stderr,
                "pcollsim %s: note: %s %s is read as %" PRIu64
                " bytes; divide it by 8 if you meant bits\n",
                usage->name, name, text, size.bytes);
}

void pcs_override_options(const char *platform, const struct pcs_option_list *set,
                          struct pcs_words *overrides)
{
    char *yaml = platform ? pcs_cluster_yaml(platform) : NULL;

    if (yaml)
        pcs_words_add(overrides, "platform=%s", yaml);
    for (int i = 0; i < set->items_n; i++)
        pcs_words_add(overrides, "%s", set->items[i]);
    free(yaml);
}
