/*
 * What compact ranks cover. A key that this file does not list sends a job to the engine.
 */
#include <stdcountof.h>
#include <string.h>

#include "sim/run/compact/compact.h"
#include "sim/scenario/keys/key.h"

/* Both layouts leave the sections here to the same code. */
static const char *const allowed[] = {
    "name", "ranks", "replica_gpus", "steps", "seed", "warmup", "placement", "platform.",
    "workload.", "output.trace", "output.sample", "costs.", "collective.kind", "collective.drawn",
    "collective.arrivals", "collective.schedule", "collective.type", "collective.bytes",
    "collective.elements", "collective.late", "collective.sync_period", "collective.max_staleness",
    "collective.bucket_bytes", "collective.layers", "collective.overlap", "collective.in_turn",
    "collective.in_place",
    /* Only with the values of has_plain_values(): */
    "collective.payload", "collective.buckets", "collective.every", "collective.result",
    "collective.flush"};

static bool has_plain_values(const struct pcs_scenario *s)
{
    const struct pcs_collective_spec *c = &s->collective;
    return pcs_kind_has_engine(c->kind) && !pcs_kind_has_groups(c->kind) &&
           s->costs.progress != PCS_PROGRESS_SHARED && s->ranks > 1 && !pcs_noise_key(s) &&
           c->payload == PCS_PAYLOAD_PHANTOM && c->buckets == 1 && pcs_round_steps(c) == 1 &&
           c->result == PCS_RESULT_LATEST && (!c->flush || pcs_kind_is_pipelined(c->kind));
}

static bool is_allowed(const char *path)
{
    for (size_t i = 0; i < countof(allowed); i++) {
        const size_t n = strlen(allowed[i]);
        if (strncmp(path, allowed[i], n) == 0 && (path[n] == '\0' || path[n - 1] == '.'))
            return true;
    }
    return false;
}

bool pcs_compact_covers(const struct pcs_scenario *s)
{
    bool covers = has_plain_values(s);
    for (const struct pcs_key *key = pcs_keys(); covers && key->path; key++)
        covers = pcs_key_is_zero(key, s) || !pcs_key_applies(key, s) || is_allowed(key->path);
    return covers;
}
