/*
 * Splits a delay model into the periodic noise that outlasts a repair, and all the rest. Noise that
 * hits only slow ranks is their fault, so it belongs to the rest.
 */
#ifndef PCS_COMPARE_NOISE_PARTS_H
#define PCS_COMPARE_NOISE_PARTS_H

#include "sim/tools/compare/culprits/slow_ranks.h"
#include "workloads/distribution.h"

/** The ranks that a model draws times for. */
struct pcs_noise_targets {
    const struct pcs_slow_ranks *slow;
    int gpus; /**< how many GPUs of each rank draw their own times */
};

/**
 * Both results refer to parts of @p model, and draw the random numbers that those parts drew.
 *
 * @param noise  becomes a sum of two terms. The second is the noise, and the caller must set the
 *               first, which is meant for a table of the other times.
 * @return the memory of both results, to free()
 */
void *pcs_noise_parts_split(struct pcs_delay_spec *model, struct pcs_noise_targets targets,
                            struct pcs_delay_spec *noise, struct pcs_delay_spec *rest);

#endif
