#include "sim/scenario/keys/key_servers.h"

#include <limits.h>
#include <math.h>

#include "sim/scenario/keys/key_rule.h"

#define RELEASE_BYTES 8

bool pcs_counts_updates(const struct pcs_scenario *s)
{
    return pcs_kind_has_servers(s->collective.kind) && s->counts_updates;
}

static uint64_t updates_for(const struct pcs_scenario *s, uint64_t n)
{
    return n > UINT32_MAX ? n : pcs_updates_for_steps(n, s->ranks, pcs_arrivals_n(s));
}

uint64_t pcs_steps_for_gradients(const struct pcs_scenario *s, uint64_t n)
{
    return pcs_counts_updates(s) ? updates_for(s, n) : n;
}

bool pcs_has_several_rounds_per_step(const struct pcs_scenario *s)
{
    return pcs_kind_has_servers(s->collective.kind) && !pcs_counts_updates(s);
}

uint64_t pcs_rounds_of_steps(const struct pcs_scenario *s, uint32_t steps)
{
    return pcs_has_several_rounds_per_step(s) ? updates_for(s, steps) : steps;
}

uint32_t pcs_steps_of_rounds(const struct pcs_scenario *s, uint32_t rounds)
{
    return pcs_has_several_rounds_per_step(s)
               ? pcs_steps_in_updates(rounds, s->ranks, pcs_arrivals_n(s))
               : rounds;
}

uint32_t pcs_gradients_per_rank(const struct pcs_scenario *s)
{
    return pcs_counts_updates(s) ? (uint32_t)ceil((double)s->steps * pcs_arrivals_n(s) / s->ranks)
                                 : pcs_steps_of_rounds(s, s->steps);
}

const char *pcs_servers_find_misfit(const struct pcs_scenario *s, struct pcs_phrase *why)
{
    const struct pcs_key_rule rules[] = {
        {s->collective.servers > s->ranks, "collective.servers",
         "each server runs beside one rank; expected at most as many as ranks"},
        {pcs_rounds_of_steps(s, s->steps) > INT_MAX, "steps",
         "too many updates of the servers; expected at most 2147483647 in all"},
        {s->barrier, "barrier",
         "the ranks of parameter-server have no common steps to wait between; expected false"},
        {s->barrier_steps.n > 0, "barrier_steps",
         "the ranks of parameter-server have no common steps to wait between; expected none"},
        {s->collective.schedule_file != NULL, "collective.schedule_file",
         "parameter-server runs no allreduce; expected no table, or another kind"},
        {s->platform.scale > 1, "platform.scale",
         "parameter-server does not shorten its shards; expected 1"},
        {s->compute_limit_s != 0, "workload.compute_limit",
         "parameter-server takes whole gradients only; expected none"},
        {s->skips_times, "workload.skip_times",
         "a rank of parameter-server draws one time for each of its gradients; expected false"},
        {.path = NULL},
    };

    return pcs_kind_has_servers(s->collective.kind) ? pcs_key_rules_find_broken(rules, why) : NULL;
}

struct pcs_server_traffic pcs_servers_traffic(const struct pcs_scenario *s, double gradients,
                                              double releases)
{
    const double shards = 2 * gradients * s->collective.servers;
    const double signals = releases * (s->collective.servers - 1);

    return (struct pcs_server_traffic){.messages = shards + signals,
                                       .bytes = 2 * gradients * (double)s->collective.bytes +
                                                shards * PCS_HEADER_BYTES +
                                                signals * RELEASE_BYTES};
}
