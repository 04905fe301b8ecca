#include "sim/scenario/scale.h"

#include <inttypes.h>
#include <sys/param.h>

constexpr uint64_t PERCENT_MAX = 5;

struct count {
    const char *name;
    uint64_t meant;
    uint64_t rounded; /* what the simulated count stands for */
};

uint64_t pcs_scaled_bytes(const struct pcs_collective_spec *collective, int scale)
{
    const size_t size = pcs_type_size(collective->type);

    return howmany(collective->bytes / size, (uint64_t)scale) * size;
}

static bool is_kept(struct count count)
{
    const uint64_t change = MAX(count.meant, count.rounded) - MIN(count.meant, count.rounded);

    return 100 * change <= PERCENT_MAX * count.meant;
}

/** @return the first count that @p scale does not keep, or else one that it keeps */
static struct count find_moved(const struct pcs_scenario *scenario, int scale)
{
    struct pcs_scenario shard = *scenario;

    shard.collective = pcs_replica_collective(scenario);
    struct pcs_scenario scaled = shard;
    scaled.collective.bytes = pcs_scaled_bytes(&shard.collective, scale);
    const size_t size = pcs_type_size(shard.collective.type);
    const struct count elements = {"the elements", shard.collective.bytes / size,
                                   scaled.collective.bytes / size * (uint64_t)scale};
    if (!is_kept(elements) || !pcs_is_sparse(scenario) || shard.collective.kind == PCS_KIND_DENSE)
        return elements;
    return (struct count){"k", pcs_sparse_k(&shard), pcs_sparse_k(&scaled) * (uint64_t)scale};
}

bool pcs_scale_keeps_counts(const struct pcs_scenario *scenario, int scale)
{
    return scale <= 1 || is_kept(find_moved(scenario, scale));
}

const char *pcs_scale_find_misfit(const struct pcs_scenario *scenario, struct pcs_phrase *why)
{
    int smaller = scenario->platform.scale;

    while (!pcs_scale_keeps_counts(scenario, smaller))
        smaller--;
    if (smaller == scenario->platform.scale)
        return NULL;
    const struct count count = find_moved(scenario, scenario->platform.scale);
    pcs_phrase_add(why,
                   "rounds %s%s from %" PRIu64 " to %" PRIu64 "; expected a scale that changes "
                   "that number by at most %" PRIu64 " %%, such as %d",
                   count.name, scenario->replica_gpus > 1 ? " of a shard" : "", count.meant,
                   count.rounded, PERCENT_MAX, smaller);
    return "platform.scale";
}
