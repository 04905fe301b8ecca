#include "sim/cli/platform/program_costs.h"

#include <stdcountof.h>
#include <string.h>

#include "sim/base/text/memory_stream.h"
#include "sim/scenario/costs.h"
#include "sim/scenario/keys/key.h"

static double value_of(const struct pcs_key *key, const struct pcs_costs *costs)
{
    return *(const double *)((const char *)costs + key->offset -
                             offsetof(struct pcs_scenario, costs));
}

static bool is_default(const struct pcs_key *key, const struct pcs_scenario *s)
{
    const enum pcs_host_cost cost = pcs_host_cost_find(key->path);
    const struct pcs_costs_preset *usual = pcs_costs_presets();

    while (strcmp(usual->costs.preset, "default") != 0)
        usual++;
    if (cost == PCS_HOST_COSTS)
        return value_of(key, &s->costs) == value_of(key, &usual->costs);
    return strcmp(s->costs.preset, "default") == 0 && s->follows_host[cost] &&
           value_of(key, &s->costs) == pcs_costs_host_default(s, cost);
}

char *pcs_program_costs_xml(const struct pcs_scenario *scenario)
{
    static const char *const paths[] = {"costs.call",    "costs.notice", "costs.copy_in",
                                        "costs.round",   "costs.take",   "costs.reduce",
                                        "costs.copy_out"};
    char *text = NULL;
    size_t length;
    FILE *out = pcs_memory_stream_open(&text, &length);

    for (size_t i = 0; i < countof(paths); i++) {
        const struct pcs_key *key = pcs_key_find(paths[i]);
        if (is_default(key, scenario))
            continue;
        fprintf(out, "    <prop id=\"" PCS_COST_PREFIX "%s\" value=\"", key->path);
        pcs_key_print(key, scenario, out);
        fputs("\"/>\n", out);
    }
    fclose(out);
    return text;
}
