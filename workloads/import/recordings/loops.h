/*
 * Divides the vectors that were open together into the loops that used them together.
 *
 * Ranks drift apart, but all use their vectors in the same order. So the order of the calls on one
 * rank decides, and no times of different ranks are compared.
 */
#ifndef PCS_WORKLOADS_IMPORT_RECORDINGS_LOOPS_H
#define PCS_WORKLOADS_IMPORT_RECORDINGS_LOOPS_H

#include "workloads/import/recordings/vector_use.h"

/** The vector is called in several of the loops, or only outside them. */
#define PCS_LOOP_SHARED (-1)

/** Starts zeroed, and owns its arrays. */
struct pcs_loops {
    struct pcs_vector_use *vectors; /**< with equally many ranks */
    int vectors_n;
    int *leaders; /**< the vector that defines each loop's steps; the main loop comes first */
    int n;
};

/** Find at least one loop in the `vectors`. @return 0, or -1 when out of memory */
int pcs_loops_find(struct pcs_loops *loops);

/** Release the memory and leave the loops zeroed. */
void pcs_loops_fini(struct pcs_loops *loops);

/** @return whether a vector is a loop's own, or shared */
static inline bool pcs_loops_may_use(const struct pcs_loops *loops, int loop, int vector)
{
    return loops->vectors[vector].loop == loop || loops->vectors[vector].loop == PCS_LOOP_SHARED;
}

#endif
