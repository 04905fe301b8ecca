#include "sim/run/estimate/scaling.h"

#include <math.h>

#include "sim/scenario/scale.h"

/* What must be left for each rank, because headers are not scaled and entries are whole. */
#define BYTES_MIN 256
#define SELECTED_MIN 2

static bool accepts_scale(const struct pcs_scenario *s)
{
    const struct pcs_collective_spec *c = &s->collective;

    return c->payload == PCS_PAYLOAD_PHANTOM && c->buckets == 1 && !s->gradients.table &&
           s->train.model == PCS_TRAIN_NONE && s->platform.model != PCS_PLATFORM_FILE &&
           !pcs_kind_has_servers(c->kind) && !pcs_schedule_is_of_smpi(c->schedule);
}

bool pcs_estimate_may_advise_scale(const struct pcs_scenario *s, int scale)
{
    if (!accepts_scale(s) || !pcs_scale_keeps_counts(s, scale))
        return false;
    double parts = (double)s->collective.bytes / BYTES_MIN;
    if (pcs_is_sparse(s))
        parts = fmin(parts, (double)pcs_sparse_k(s) / SELECTED_MIN);
    return scale <= parts / s->ranks / s->replica_gpus;
}
